package dev.rekindle.node.controlplane;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * What a node's static pods mount from outside {@code /etc/kubernetes}, such as the configuration of haproxy.
 *
 * @param leftOut each mount that is neither saved nor a part of the system, with the reason
 */
public record PodMounts(FileArchive files, List<String> leftOut) {
    private static final FileArchive.Limit LIMIT = new FileArchive.Limit(1, 500);
    private static final int MAX_SAVED = 8 << 20;

    /** Every machine has its own of these. */
    private static final Pattern SYSTEM = Pattern.compile(
            "/(etc|var|var/lib|opt|usr|home|root)?|/(proc|sys|dev|run|var/run|tmp|boot|s?bin|lib(64)?|usr/(s?bin|lib(64|exec)?|share))(/.*)?"
                    + "|/etc/(ssl|ssl/certs(/.*)?|pki(/(ca-trust|tls)(/.*)?)?|ca-certificates|hosts|hostname|localtime|resolv\\.conf|machine-id|os-release|passwd|group)");

    /** Returns the hostPath volumes of all static pods, as path and type. */
    public static SortedMap<String, String> volumes(NodeRoot root) throws IOException {
        SortedMap<String, String> volumes = new TreeMap<>();
        for (StaticPod pod : StaticPod.all(root)) {
            for (JsonNode volume : pod.pod().at("/spec/volumes")) {
                String path = volume.at("/hostPath/path").asText();
                if (path.startsWith("/")) {
                    volumes.put(
                            Path.of(path).normalize().toString(),
                            volume.at("/hostPath/type").asText());
                }
            }
        }
        return volumes;
    }

    /** @param data the directories of etcd's data and of backups */
    static PodMounts read(NodeRoot root, List<String> data) throws IOException {
        Optional<String> auditLog =
                StaticPod.find(root, StaticPod.API_SERVER).flatMap(pod -> pod.file("audit-log-path"));
        Predicate<String> isLog =
                path -> isLog(path) || auditLog.filter(path::startsWith).isPresent();
        var files = new FileArchive(new TreeMap<>());
        List<String> leftOut = new ArrayList<>();
        for (String mount : volumes(root).keySet()) {
            Path path = Path.of(mount);
            if (SYSTEM.matcher(mount).matches() || path.startsWith("/etc/kubernetes") || data.contains(mount)) {
                continue;
            }
            if (isLog.test(mount)
                    || data.stream().map(Path::of).anyMatch(one -> one.startsWith(path) || path.startsWith(one))) {
                leftOut.add(mount + (isLog.test(mount) ? " (logs)" : " (data)"));
                continue;
            }
            try {
                FileArchive both = files.and(FileArchive.read(root, List.of(mount), isLog, LIMIT));
                if (both.size() > MAX_SAVED) {
                    leftOut.add(mount + " (all mounts may have 8 MiB)");
                } else {
                    files = both;
                }
            } catch (FileArchive.LimitException _) {
                leftOut.add(mount + " (more than 1 MiB or 500 files)");
            } catch (IOException _) {
                leftOut.add(mount + " (unreadable)");
            }
        }
        return new PodMounts(files, leftOut);
    }

    /** Returns whether a path is that of a log, rotated or not, or of a directory of logs. */
    public static boolean isLog(String path) {
        return path.matches("/var/log(/.*)?|.*\\.log(\\.\\d+|-\\d+)?(\\.gz)?");
    }
}
