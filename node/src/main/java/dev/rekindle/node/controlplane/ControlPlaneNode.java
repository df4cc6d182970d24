package dev.rekindle.node.controlplane;

import com.google.protobuf.ByteString;
import dev.rekindle.backup.ControlPlaneSource;
import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.EtcdKv;
import dev.rekindle.etcd.KvEntry;
import dev.rekindle.etcd.RangeQuery;
import dev.rekindle.etcd.RangeResult;
import dev.rekindle.repository.manifest.ControlPlane;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A control-plane node as the source of backups.
 *
 * @param included further files and directories
 */
public record ControlPlaneNode(NodeRoot root, Distribution distribution, List<String> included, boolean isStoreOnNode)
        implements ControlPlaneSource {

    private static final int KEYS_PER_PAGE = 4000;

    /** A Secret has up to 1 MiB, and a response up to 64. */
    private static final int VALUES_PER_PAGE = 40;

    public ControlPlaneNode {
        included = List.copyOf(included);
    }

    /** Detects the distribution, for backups to the node's own directory. */
    public static ControlPlaneNode detect(NodeRoot root, List<String> included)
            throws IOException, CommandFailedException {
        Distribution distribution = Distribution.detect(root)
                .orElseThrow(() -> ErrorReport.usage(
                                "this machine runs no etcd of kubeadm, kubespray, k3s, RKE2, OpenShift or k0s",
                                "run this as root on a node that does, or omit --control-plane and pass --endpoints")
                        .asException());
        for (String path : included) {
            if (!root.has(path)) {
                throw ErrorReport.usage("--include " + path + " does not exist", "check the path")
                        .asException();
            }
        }
        return new ControlPlaneNode(root, distribution, included, true);
    }

    /** Returns a copy for backups that leave the node. */
    public ControlPlaneNode toAnotherStore() {
        return new ControlPlaneNode(root, distribution, included, false);
    }

    /** Reads the node's settings as they are now. */
    public Profile profile() throws IOException {
        return distribution.profile(root);
    }

    @Override
    public Optional<Path> walDirectory() throws IOException {
        return LocalEtcd.find(root)
                .flatMap(etcd ->
                        etcd.path("wal-dir").or(() -> etcd.path("data-dir").map(data -> data + "/member/wal")))
                .map(root::resolve);
    }

    @Override
    public byte[] archive() throws IOException {
        return files().toBytes();
    }

    /** Other pods may write to their mounts at any time. */
    @Override
    public boolean isCurrent(byte[] archive) throws IOException {
        return files(profile())
                .changedSince(FileArchive.parse(archive))
                .entries()
                .isEmpty();
    }

    /** Reads what a backup saves. */
    public FileArchive files() throws IOException {
        return files(profile()).and(mounts().files());
    }

    private PodMounts mounts() throws IOException {
        if (!distribution.isRestoredHere()) {
            return new PodMounts(new FileArchive(new TreeMap<>()), List.of());
        }
        List<String> data = new ArrayList<>(List.of(ControlPlaneNames.DIRECTORY));
        LocalEtcd.find(root)
                .ifPresent(etcd -> Stream.of("data-dir", "wal-dir")
                        .flatMap(flag -> etcd.path(flag).stream())
                        .forEach(data::add));
        return PodMounts.read(root, data);
    }

    private FileArchive files(Profile profile) throws IOException {
        // kubeadm keeps copies of etcd's data in tmp when it upgrades. Logs change during every backup.
        return FileArchive.read(
                root,
                Stream.concat(profile.paths().stream(), included.stream()).toList(),
                path -> path.equals("/etc/kubernetes/tmp") || PodMounts.isLog(path),
                FileArchive.Limit.ALL);
    }

    @Override
    public ControlPlane describe(Optional<EtcdKv> etcd, long revision) throws IOException {
        Profile profile = profile();
        // A backup must fail without this file, because its Secrets could not be read.
        EncryptionConfig encryption = EncryptionConfig.read(root, profile.encryptionConfig());
        Optional<String> version = StaticPod.find(root, StaticPod.API_SERVER)
                .flatMap(StaticPod::tag)
                .filter(tag -> tag.matches("v\\d+\\.\\d+\\..*"));
        Optional<List<String>> keys = Optional.empty();
        if (etcd.isPresent()) {
            keys = Optional.of(encryptionKeys(etcd.get(), encryption.prefixes(profile.prefix()), revision));
            if (version.isEmpty()) {
                version = etcd.get()
                        .get(ByteString.copyFromUtf8(profile.prefix() + "/minions/" + profile.node()))
                        .flatMap(node -> StoredObjects.kubeletVersion(node.value()));
            }
        }
        List<String> gaps = new ArrayList<>(distribution.isRestoredHere() ? BackupGaps.of(root) : List.of());
        List<String> lacking = keys.orElse(List.of()).stream()
                .filter(key -> !encryption.has(key))
                .toList();
        if (!lacking.isEmpty()) {
            gaps.addFirst("the snapshot has values that are encrypted with " + String.join(" and ", lacking)
                    + ", which the node's files lack; keep that key with the backups");
        }
        List<String> leftOut = mounts().leftOut().stream()
                .filter(mount -> included.stream().noneMatch(path -> mount.startsWith(path + " ")))
                .toList();
        return new ControlPlane(
                distribution.toString(),
                version,
                profile.node(),
                files(profile).certificatesExpire(),
                keys,
                Optional.empty(),
                Optional.of(gaps).filter(all -> !all.isEmpty()),
                Optional.of(leftOut).filter(all -> !all.isEmpty()));
    }

    /** Asks etcd, because the free pages of a snapshot still name keys that were rotated away. */
    private static List<String> encryptionKeys(EtcdKv etcd, List<String> prefixes, long revision) throws EtcdException {
        Set<String> keys = new TreeSet<>();
        try {
            for (String prefix : prefixes) {
                addEncryptionKeys(
                        etcd, RangeQuery.prefix(ByteString.copyFromUtf8(prefix)).at(revision), keys);
            }
            return List.copyOf(keys);
        } catch (EtcdException e) {
            if (e.kind() != EtcdException.Kind.COMPACTED || revision == 0) {
                throw e;
            }
            // The snapshot took longer than the API server's compaction interval. The files, and so the keys, are the
            // same.
            return encryptionKeys(etcd, prefixes, 0);
        }
    }

    /** etcd counts the rest of a range for every page. So values are read in ranges with known ends. */
    private static void addEncryptionKeys(EtcdKv etcd, RangeQuery range, Set<String> keys) throws EtcdException {
        RangeResult page;
        ByteString next = range.key();
        do {
            page = etcd.range(range.from(next).keysOnly().limit(KEYS_PER_PAGE));
            for (int first = 0; first < page.entries().size(); first += VALUES_PER_PAGE) {
                KvEntry last = page.entries()
                        .get(Math.min(first + VALUES_PER_PAGE, page.entries().size()) - 1);
                ByteString end = last.key().concat(ByteString.copyFrom(new byte[1]));
                etcd.range(new RangeQuery(next, end, range.revision(), 0, RangeQuery.Content.ALL))
                        .entries()
                        .forEach(entry -> EncryptionConfig.keyOf(entry.value()).ifPresent(keys::add));
                next = end;
            }
        } while (page.more());
    }
}
