package dev.rekindle.node;

import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.node.controlplane.LocalEtcd;
import dev.rekindle.repository.manifest.Manifest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A member of an etcd cluster, as {@code --initial-cluster} names it. */
record Peer(String name, List<String> urls) {
    Peer {
        urls = List.copyOf(urls);
    }

    static Peer of(LocalEtcd etcd) {
        return new Peer(etcd.name(), etcd.peerUrls());
    }

    /** Returns the voters of a live cluster. A member has no name until it has started. */
    static List<Peer> voters(List<EtcdMember> members) {
        return members.stream()
                .filter(member -> member.role() == EtcdMember.Role.VOTER)
                .map(Peer::of)
                .toList();
    }

    static Peer of(EtcdMember member) {
        return new Peer(member.name().isEmpty() ? member.hexId() : member.name(), member.peerUrls());
    }

    /** Returns the voters at the time of a backup. */
    static List<Peer> voters(Manifest manifest) {
        return manifest.snapshot().members().stream()
                .filter(member -> !member.learner())
                .map(member -> new Peer(member.name().isEmpty() ? member.id() : member.name(), member.peerUrls()))
                .toList();
    }

    static List<Peer> parse(String initialCluster) {
        Map<String, List<String>> urls = new LinkedHashMap<>();
        for (String pair : initialCluster.split(",", -1)) {
            int equals = pair.indexOf('=');
            urls.computeIfAbsent(pair.substring(0, Math.max(equals, 0)), _ -> new ArrayList<>())
                    .add(pair.substring(equals + 1));
        }
        return urls.entrySet().stream()
                .map(named -> new Peer(named.getKey(), named.getValue()))
                .toList();
    }

    static String initialCluster(List<Peer> peers) {
        return peers.stream()
                .flatMap(peer -> peer.urls.stream().map(url -> peer.name + "=" + url))
                .collect(Collectors.joining(","));
    }

    static String names(List<Peer> peers) {
        return peers.stream().map(Peer::name).sorted().collect(Collectors.joining(", "));
    }

    /** Returns whether both are on one address. A machine can get a new name. */
    boolean is(Peer other) {
        return !Collections.disjoint(urls, other.urls);
    }

    boolean isAmong(List<Peer> peers) {
        return peers.stream().anyMatch(this::is);
    }

    Endpoint peerEndpoint() {
        return Endpoint.parse(urls.getFirst(), Endpoint.Scheme.HTTPS);
    }

    /** Returns another port of its machine. */
    Endpoint at(int port) {
        return new Endpoint(Endpoint.Scheme.HTTPS, peerEndpoint().host(), port);
    }
}
