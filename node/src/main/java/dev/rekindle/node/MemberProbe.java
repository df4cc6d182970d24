package dev.rekindle.node;

import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.MemberStatus;
import dev.rekindle.node.controlplane.LocalEtcd;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Asks the members of a cluster, with this node's certificates. It assumes that all use the same client port. */
final class MemberProbe implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);
    private static final int KUBELET_PORT = 10_250;

    private final LocalEtcd etcd;
    private final Peer self;
    private final HttpClient https;

    MemberProbe(LocalEtcd etcd, Peer self) throws IOException {
        this.etcd = etcd;
        this.self = self;
        this.https = HttpClient.newBuilder()
                .sslContext(etcd.peerTls().context())
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .connectTimeout(CONNECT_TIMEOUT)
                .build();
    }

    HttpClient https() {
        return https;
    }

    Endpoint clientEndpoint(Peer peer) {
        return peer.at(etcd.endpoint().port());
    }

    ConnectionOptions options() {
        return ConnectionOptions.DEFAULTS.withTls(etcd.clientTls()).withConnectTimeout(CONNECT_TIMEOUT);
    }

    EtcdConnection connect(Peer peer) throws EtcdException {
        boolean local = peer.is(self) && peer.is(Peer.of(etcd));
        return EtcdConnection.open(
                local ? etcd.endpoint() : clientEndpoint(peer), options().withCallTimeout(CALL_TIMEOUT));
    }

    /** Asks this node, these members, and the further members that they name. This node comes first. */
    List<MemberState> survey(List<Peer> known) throws InterruptedException {
        List<MemberState> states = new ArrayList<>();
        List<Peer> asked = new ArrayList<>();
        List<Peer> next = Stream.concat(Stream.of(self), known.stream()).toList();
        while (true) {
            List<Callable<MemberState>> calls = new ArrayList<>();
            for (Peer peer : next) {
                if (!peer.isAmong(asked)) {
                    asked.add(peer);
                    calls.add(() -> inspect(peer));
                }
            }
            if (calls.isEmpty()) {
                return states;
            }
            states.addAll(inParallel(calls));
            next = states.stream()
                    .flatMap(state -> state.members().stream())
                    .map(Peer::of)
                    .toList();
        }
    }

    private MemberState inspect(Peer peer) throws InterruptedException {
        OptionalLong clusterId = clusterIdOf(peer);
        Optional<JoinTicket> offered = clusterId.isPresent() ? Optional.empty() : offeredBy(peer);
        Optional<MemberStatus> status = Optional.empty();
        List<EtcdMember> members = List.of();
        boolean hasQuorum = false;
        try (EtcdConnection connection = connect(peer)) {
            status = Optional.of(connection.maintenance().status());
            members = connection.maintenance().members().members();
            hasQuorum = status.get().leader() != 0 && connection.kv().linearizableRevision() > 0;
        } catch (EtcdException _) {
            // What it has answered so far is its state.
        }
        return new MemberState(peer, clusterId, status, hasQuorum, members, offered);
    }

    /** Returns those of the members whose etcd belongs to this cluster. */
    List<Peer> running(List<Peer> peers, long cluster) throws InterruptedException {
        List<OptionalLong> ids = inParallel(peers.stream()
                .<Callable<OptionalLong>>map(peer -> () -> clusterIdOf(peer))
                .toList());
        return IntStream.range(0, peers.size())
                .filter(i -> ids.get(i).equals(OptionalLong.of(cluster)))
                .mapToObj(peers::get)
                .toList();
    }

    private OptionalLong clusterIdOf(Peer peer) throws InterruptedException {
        return get(peer.peerEndpoint() + "/members")
                .flatMap(response -> response.headers().firstValue("X-Etcd-Cluster-ID"))
                .filter(id -> id.matches("[0-9a-f]{1,16}"))
                .stream()
                .mapToLong(id -> Long.parseUnsignedLong(id, 16))
                .findFirst();
    }

    private Optional<JoinTicket> offeredBy(Peer peer) throws InterruptedException {
        return get(clientEndpoint(peer) + SnapshotServer.TICKET_PATH)
                .flatMap(response -> response.headers().firstValue(SnapshotServer.TICKET_HEADER))
                .flatMap(JoinTicket::decode);
    }

    private Optional<HttpResponse<Void>> get(String url) throws InterruptedException {
        try {
            return Optional.of(https.send(
                    HttpRequest.newBuilder(URI.create(url))
                            .timeout(CALL_TIMEOUT)
                            .build(),
                    HttpResponse.BodyHandlers.discarding()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Returns whether a member's machine runs etcd or a kubelet, which could start its etcd at any time. */
    boolean isAlive(Peer peer) {
        return isListening(peer) || runsKubelet(peer.peerEndpoint().host());
    }

    static boolean runsKubelet(String host) {
        return isOpen(host, KUBELET_PORT);
    }

    /** Returns whether one of etcd's ports is open. */
    boolean isListening(Peer peer) {
        return isOpen(peer.peerEndpoint().host(), peer.peerEndpoint().port())
                || isOpen(peer.peerEndpoint().host(), etcd.endpoint().port());
    }

    private static boolean isOpen(String host, int port) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), Math.toIntExact(CONNECT_TIMEOUT.toMillis()));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static <T> List<T> inParallel(List<Callable<T>> calls) throws InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return threads.invokeAll(calls).stream().map(Future::resultNow).toList();
        }
    }

    @Override
    public void close() {
        https.shutdownNow();
    }
}
