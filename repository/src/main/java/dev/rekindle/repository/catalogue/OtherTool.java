package dev.rekindle.repository.catalogue;

import dev.rekindle.objectstore.ObjectKey;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** Other backup tools, recognized by the names of their snapshots. */
public enum OtherTool {
    /** {@code etcd-snapshot-NODE-UNIXTIME} and {@code on-demand-NODE-UNIXTIME}, plain or as {@code .zip}. */
    K3S("k3s or RKE2", "(etcd-snapshot|on-demand)-.*-[0-9]{9,11}(\\.zip)?"),
    /** {@code Full-FIRST-LAST-UNIXTIME} and the events after it, {@code Incr-…}. */
    ETCD_DRUID("etcd-druid", "(Full|Incr)-[0-9]{8,}-[0-9]{8,}-[0-9]{9,11}(\\.(gz|zlib|lzw|Z))?(\\.final)?"),
    /** {@code snapshot_2026-05-01_020000.db}. */
    OPENSHIFT("OpenShift", "snapshot_[0-9]{4}-[0-9]{2}-[0-9]{2}_[0-9]{6}\\.db"),
    /** {@code CLUSTER-CONFIG-2006-01-02t15-04-05.db.gz}, formerly {@code CLUSTER-CONFIG-2006-01-02T15:04:05}. */
    KUBERMATIC("KKP", ".+-[0-9]{4}-[0-9]{2}-[0-9]{2}[tT][0-9]{2}[-:][0-9]{2}[-:][0-9]{2}(\\.db(\\.gz)?)?"),
    /** {@code CLUSTER-TIME.snap}, optionally compressed and encrypted. */
    TALOS("talos-backup", ".+\\.snap(\\.zst)?(\\.age)?");

    private final String text;
    private final Pattern name;

    OtherTool(String text, String name) {
        this.text = text;
        this.name = Pattern.compile(name);
    }

    /** Returns the tool that uses such names, if known. */
    public static Optional<OtherTool> of(ObjectKey key) {
        return Arrays.stream(values())
                .filter(tool -> tool.name.matcher(key.name()).matches())
                .findFirst();
    }

    /** Returns the display name. */
    @Override
    public String toString() {
        return text;
    }
}
