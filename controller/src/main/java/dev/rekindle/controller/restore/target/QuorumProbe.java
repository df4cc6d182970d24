package dev.rekindle.controller.restore.target;

import dev.rekindle.api.internal.LiftedProbe;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.Probe;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A probe that fails without a quorum.
 *
 * @param text for messages, such as {@code readinessProbe GET /health}
 */
public record QuorumProbe(LiftedProbe probe, String text) {

    /**
     * Returns the readiness and startup probes that are known to need a quorum. {@code /health} and {@code /readyz} do
     * a linearizable read by default (etcd server/etcdserver/api/etcdhttp/health.go), as does {@code etcdctl endpoint
     * health}.
     */
    static List<QuorumProbe> of(Container etcd) {
        return Stream.of(LiftedProbe.values())
                .flatMap(probe -> in(etcd, probe)
                        .flatMap(QuorumProbe::needing)
                        .map(how -> new QuorumProbe(probe, name(probe) + " " + how))
                        .stream())
                .toList();
    }

    static Optional<Probe> in(Container etcd, LiftedProbe probe) {
        return Optional.ofNullable(
                switch (probe) {
                    case READINESS -> etcd.getReadinessProbe();
                    case STARTUP -> etcd.getStartupProbe();
                });
    }

    private static String name(LiftedProbe probe) {
        return switch (probe) {
            case READINESS -> "readinessProbe";
            case STARTUP -> "startupProbe";
        };
    }

    private static Optional<String> needing(Probe probe) {
        if (probe.getHttpGet() != null) {
            return needsQuorum(probe.getHttpGet())
                    ? Optional.of("GET " + probe.getHttpGet().getPath())
                    : Optional.empty();
        }
        List<String> command =
                probe.getExec() == null ? List.of() : probe.getExec().getCommand();
        String line = String.join(" ", command);
        return line.contains("etcdctl") && line.contains("endpoint health") ? Optional.of(line) : Optional.empty();
    }

    private static boolean needsQuorum(HTTPGetAction get) {
        String path = get.getPath() == null ? "/" : get.getPath();
        int query = path.indexOf('?');
        String before = query < 0 ? path : path.substring(0, query);
        String after = query < 0 ? "" : path.substring(query + 1);
        return switch (before) {
            case "/health" -> !after.contains("serializable=true");
            case "/readyz" -> !after.contains("exclude=linearizable_read");
            case "/readyz/linearizable_read" -> true;
            default -> false;
        };
    }
}
