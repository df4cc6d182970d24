package dev.rekindle.recovery.keys;

import com.google.protobuf.ByteString;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.KvCondition;
import dev.rekindle.etcd.KvEntry;
import dev.rekindle.recovery.Difference;
import dev.rekindle.recovery.Difference.State;
import dev.rekindle.recovery.Outcome;
import dev.rekindle.recovery.PartialRecovery.Mode;
import dev.rekindle.recovery.RecoveryTarget;
import dev.rekindle.snapshot.KubernetesValue;
import dev.rekindle.snapshot.Row;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares plain keys of a snapshot with a living etcd. It holds the keys, and reads each value when it needs it. */
public final class KeyTarget implements RecoveryTarget<KeyTarget.Subject> {
    private static final int MAX_KEYS = 100_000;
    private static final int MAX_KEY_MEBIBYTES = 8;
    private static final int MAX_GROUPS = 20;
    private static final Pattern KUBERNETES_BINARY = Pattern.compile("k8s\\x00|k8s:enc:");

    /** The start of a custom resource, in JSON or CBOR. Its own fields may come before its kind. */
    private static final Pattern CUSTOM_RESOURCE = Pattern.compile("\\{\"|\\xd9\\xd9\\xf7");

    private final SnapshotFile snapshot;
    private final LiveEtcd etcd;
    private final Mode mode;
    private final Function<byte[], String> names;
    private final String kubernetesNote;
    private final KeyLeases leases;
    private final List<Difference<Subject>> differences = new ArrayList<>();
    private final Set<String> groups = new HashSet<>();
    private long keyBytes;

    /**
     * A key as it was compared.
     *
     * @param saved null if the backup does not have it
     * @param live what etcd must still have when it is written
     */
    public record Subject(@Nullable Row saved, KvCondition live) {}

    /**
     * Creates a target for one run.
     *
     * @param names makes a key printable
     * @param sourceOptions the flags that select the snapshot
     */
    public KeyTarget(
            SnapshotFile snapshot, LiveEtcd etcd, Mode mode, Function<byte[], String> names, String sourceOptions) {
        this.snapshot = snapshot;
        this.etcd = etcd;
        this.mode = mode;
        this.names = names;
        this.kubernetesNote =
                "a Kubernetes object goes through the API server; use kubectl rekindle recover -n NAMESPACE "
                        + sourceOptions;
        this.leases = new KeyLeases(etcd);
    }

    static void requireWithinLimit(long keys, long bytes) throws CommandFailedException {
        if (keys > MAX_KEYS || bytes > (long) MAX_KEY_MEBIBYTES << 20) {
            throw ErrorReport.usage(
                            "the choice has more than "
                                    + (keys > MAX_KEYS ? MAX_KEYS + " keys" : MAX_KEY_MEBIBYTES + " MiB of key names")
                                    + ", the limit of one run",
                            "choose longer prefixes, and run the command for each")
                    .asException();
        }
    }

    /** Returns whether etcd is known to have none of the backup's members. */
    public boolean isOtherCluster() throws IOException, InterruptedException {
        var saved = snapshot.members();
        try {
            return !saved.isEmpty()
                    && etcd.send(to -> to.maintenance().members()).members().stream()
                            .noneMatch(live -> saved.stream().anyMatch(member -> member.id() == live.id()));
        } catch (EtcdException _) {
            return false; // the user may lack the right to list members
        }
    }

    @Override
    public List<Difference<Subject>> compare() throws IOException, CommandFailedException, InterruptedException {
        List<Row> rows = select();
        leases.read(snapshot, rows);
        Comparator<ByteString> order = ByteString.unsignedLexicographicalComparator();
        for (KeyRange range : KeyRange.disjoint(etcd.ranges())) {
            groups.clear();
            var saved = new ArrayDeque<>(
                    rows.stream().filter(row -> range.contains(key(row))).toList());
            etcd.forEach(range, live -> {
                while (!saved.isEmpty() && order.compare(key(saved.element()), live.key()) < 0) {
                    add(range, key(saved.element()), saved.remove(), null);
                }
                boolean inBoth = !saved.isEmpty() && key(saved.element()).equals(live.key());
                add(range, live.key(), inBoth ? saved.remove() : null, live);
            });
            for (Row row : saved) {
                add(range, key(row), row, null);
            }
        }
        return differences;
    }

    @Override
    public void write(List<Difference<Subject>> chosen, BiConsumer<Difference<Subject>, Outcome> outcomes)
            throws IOException, CommandFailedException, InterruptedException {
        new KeyWriter(snapshot, etcd, leases, outcomes).write(chosen);
    }

    private List<Row> select() throws IOException, CommandFailedException {
        List<Row> rows = snapshot.select(
                key -> etcd.ranges().stream().anyMatch(range -> range.contains(ByteString.copyFrom(key))),
                MAX_KEYS + 1);
        requireWithinLimit(
                rows.size(),
                rows.stream().mapToLong(row -> row.key().byteSize()).sum());
        for (KeyRange range : etcd.ranges()) {
            // With the wrong backup, an exact state would be an empty one.
            if (rows.stream().noneMatch(row -> range.contains(key(row)))) {
                throw ErrorReport.usage(
                                "the backup has no key " + (range.isPrefix() ? "that starts with " : "")
                                        + name(range.start()),
                                "check the spelling, " + (range.isPrefix() ? "" : "use --prefix, ")
                                        + "or choose an earlier backup with --at")
                        .asException();
            }
        }
        return rows;
    }

    private record Verdict(State state, List<String> notes) {
        /** Shares equal notes, since all keys may have one. */
        static Verdict of(State state, String note) {
            return new Verdict(state, List.of(note.intern()));
        }
    }

    private void add(KeyRange range, ByteString key, @Nullable Row saved, @Nullable KvEntry live)
            throws IOException, CommandFailedException {
        keyBytes += key.size();
        requireWithinLimit(differences.size() + 1L, keyBytes);
        MemorySegment then = saved == null ? MemorySegment.NULL : snapshot.value(saved);
        MemorySegment now = live == null
                ? MemorySegment.NULL
                : MemorySegment.ofBuffer(live.value().asReadOnlyByteBuffer());
        State state = saved == null ? State.NEWER : State.MISSING;
        var changes = new ArrayList<String>();
        if (saved != null && live != null) {
            if (then.mismatch(now) >= 0) {
                changes.add("value");
            }
            // A client that has registered again with a new lease has lost nothing.
            if ((saved.lease() == 0) != (live.lease() == 0)) {
                changes.add("lease");
            }
            state = changes.isEmpty() ? State.EQUAL : State.CHANGED;
        }
        Verdict verdict;
        if (!mode.writes(state)) {
            verdict = new Verdict(state, List.of());
        } else if (isKubernetes(then) || isKubernetes(now)) {
            verdict = Verdict.of(State.BLOCKED, kubernetesNote);
        } else {
            verdict = byLease(state, saved == null ? 0 : saved.lease(), live == null ? 0 : live.lease());
        }
        var subject = new Subject(saved, new KvCondition(key, live == null ? 0 : live.modRevision()));
        String name = name(key);
        differences.add(new Difference<>(
                subject,
                range.isPrefix() ? group(name(range.start()), name) : name,
                name,
                verdict.state(),
                List.copyOf(changes),
                verdict.notes()));
    }

    private Verdict byLease(State state, long saved, long live) {
        if (live != 0 && live != saved) {
            return state == State.NEWER
                    ? Verdict.of(state, "it is deleted although a client holds it with a lease")
                    : Verdict.of(
                            State.BLOCKED, "a client holds it with another lease; stop that client, or delete the key");
        }
        if (saved == 0) {
            return new Verdict(state, List.of());
        }
        return leases.terms(saved)
                .map(terms -> Verdict.of(terms.isTaken() ? State.BLOCKED : state, terms.note()))
                .orElseGet(() -> Verdict.of(State.LEFT_OUT, "its lease had ended at the time of the backup"));
    }

    /** Groups by the next path segment, which shows that {@code /blue} also matches {@code /blue2/}. */
    private String group(String prefix, String name) {
        int slash = name.indexOf('/', prefix.length());
        String group = name.substring(0, slash + 1);
        if (slash >= 0 && (groups.size() < MAX_GROUPS || slash == prefix.length())) {
            groups.add(group);
        }
        return (groups.contains(group) ? group : prefix + "*").intern();
    }

    private static boolean isKubernetes(MemorySegment value) {
        String head = text(value.asSlice(0, Math.min(value.byteSize(), Long.BYTES)));
        return KUBERNETES_BINARY.matcher(head).lookingAt()
                || KubernetesValue.recognise(value).isPresent()
                || (CUSTOM_RESOURCE.matcher(head).lookingAt()
                        && Stream.of("apiVersion", "kind", "metadata", "creationTimestamp", "uid")
                                .allMatch(text(value)::contains));
    }

    private static String text(MemorySegment bytes) {
        return new String(bytes.toArray(ValueLayout.JAVA_BYTE), StandardCharsets.ISO_8859_1);
    }

    private String name(ByteString key) {
        return names.apply(key.toByteArray());
    }

    private static ByteString key(Row row) {
        return ByteString.copyFrom(row.keyBytes());
    }
}
