package dev.rekindle.node;

import dev.rekindle.node.controlplane.Kubelet;
import dev.rekindle.node.controlplane.NodeAddress;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.node.controlplane.PodMounts;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The lines of a plan about a machine's files, name, address and endpoint. */
record PlacementPlan(Placement placement, NodeRoot machine) {
    List<String> lines() throws IOException {
        List<String> lines = new ArrayList<>();
        boolean isEmpty = placement.kind() != Machine.Kind.CONFIGURED;
        Optional<Move> move = placement.move().filter(one -> one.changesName() || one.changesAddress());
        if (move.isPresent()) {
            Move to = move.get();
            lines.add((isEmpty ? "This empty machine gets the files of " + to.oldName() + ", and" : "This node")
                    + " becomes " + to.newName() + " at " + to.newAddress()
                    + ". Its files keep their edits; only the name, the address and their certificates change.");
            if (isEmpty && new Kubelet(placement.root()).flag("--provider-id").isPresent()) {
                lines.add("WARNING: the kubelet keeps the --provider-id of " + to.oldName() + ".");
            }
        } else if (isEmpty) {
            lines.add("This empty machine gets the files of the node at "
                    + new NodeAddress(placement.root()).own().orElseThrow() + " back.");
        }
        if (isEmpty) {
            addMissingMounts(lines);
        } else if (placement.move().isEmpty()) {
            addHostName(lines);
        }
        addEndpoint(lines, move.filter(Move::changesAddress));
        return lines;
    }

    private void addHostName(List<String> lines) throws IOException {
        var kubelet = new Kubelet(machine);
        Optional<String> certified = kubelet.certifiedName();
        if (certified.isPresent() && !certified.get().equals(kubelet.nodeName())) {
            lines.add("WARNING: this machine is named " + kubelet.nodeName() + ", but its kubelet may register only as "
                    + certified.get() + ". Add --name with the one that the Node is to have.");
        }
    }

    private void addMissingMounts(List<String> lines) throws IOException {
        for (var volume : PodMounts.volumes(placement.root()).entrySet()) {
            String path = volume.getKey();
            if (!volume.getValue().matches("DirectoryOrCreate|Socket|.*Device")
                    && !PodMounts.isLog(path)
                    && !placement.root().has(path)
                    && !machine.has(path)) {
                lines.add("WARNING: a static pod mounts " + path + ", which neither the backup nor this machine has.");
            }
        }
    }

    private void addEndpoint(List<String> lines, Optional<Move> move) throws IOException {
        var address = new NodeAddress(placement.root());
        Optional<String> host = address.apiEndpoint().map(NodeAddress::hostOf);
        if (host.isEmpty()) {
            return;
        }
        if (move.isPresent() && address.isApiEndpoint()) {
            lines.add("Workers reach the API at " + move.get().oldAddress()
                    + ". Unless a member still has that address, kube-proxy's and kubeadm's"
                    + " ConfigMaps get the new one, and you then run one command on each worker.");
            return;
        }
        try {
            List<InetAddress> found = List.of(InetAddress.getAllByName(host.get()));
            if (move.isPresent()
                    && found.stream().map(InetAddress::getHostAddress).noneMatch(NodeAddress::isLocal)) {
                lines.add("Workers reach the API at " + host.get() + " ("
                        + found.getFirst().getHostAddress() + "), which must lead to "
                        + move.get().newAddress() + ".");
            }
        } catch (IOException _) {
            lines.add("WARNING: this machine cannot resolve " + host.get()
                    + ", at which workers reach the API. Add it to DNS or /etc/hosts.");
        }
    }
}
