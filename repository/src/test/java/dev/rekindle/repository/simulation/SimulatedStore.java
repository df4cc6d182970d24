package dev.rekindle.repository.simulation;

import com.google.protobuf.ByteString;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.MemoryStore;
import dev.rekindle.repository.catalogue.StoredHistory;
import dev.rekindle.repository.catalogue.SuspectMark;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.history.HistoryRecord;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.SegmentFile;
import dev.rekindle.repository.log.SegmentId;
import dev.rekindle.repository.manifest.ControlPlane;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.manifest.ManifestSigner;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.simulation.Event.Option;
import dev.rekindle.repository.simulation.Item.Condition;
import dev.rekindle.repository.simulation.Model.Moment;
import dev.rekindle.repository.simulation.Model.State;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** A store in memory, and the truth about its objects. A snapshot is a list of keys; all other formats are the real ones. */
final class SimulatedStore {
    private static final Instant START = Instant.parse("2031-03-12T00:00:00Z");

    /** Both are empty in a history without signatures. */
    record Signing(Optional<ManifestSigner> signer, Optional<ManifestVerifier> verifier) {
        static final Signing NONE = new Signing(Optional.empty(), Optional.empty());
    }

    final MemoryStore objects;
    final Signing signing;
    private final Map<String, Item> written = new LinkedHashMap<>();

    SimulatedStore(InstantSource clock, Signing signing) {
        this.objects = new MemoryStore(clock);
        this.signing = signing;
    }

    static Instant instant(long seconds) {
        return seconds == Long.MAX_VALUE ? Instant.MAX : START.plusSeconds(seconds);
    }

    static long seconds(Instant time) {
        return time.getEpochSecond() - START.getEpochSecond();
    }

    Repository open(String directory) {
        return new Repository(objects, new ObjectPrefix(directory), signing.verifier(), List.of());
    }

    Item backUp(String directory, Moment moment) throws IOException {
        State state = moment.state();
        Instant time = instant(moment.clock());
        BackupKeys plain = BackupKeys.named(new ObjectPrefix(directory), "b" + written.size(), time);
        // With this name, a copy compares the digest and expects no database.
        var keys = new BackupKeys(plain.object().withSuffix(".gz"), plain.manifest());
        byte[] snapshot = (Rows.between(Map.of(), state.keys()) + "\n\n").getBytes(StandardCharsets.UTF_8);
        var none = OptionalLong.empty();
        var manifest = new Manifest(
                        Manifest.FORMAT,
                        Manifest.StoredBytes.of(objects.put(keys.object(), snapshot), Sha256.hexOf(snapshot)),
                        new Manifest.Content(
                                state.revision(),
                                state.revision(),
                                none,
                                none,
                                Optional.empty(),
                                "0",
                                0,
                                none,
                                4096,
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                List.of(),
                                List.of(),
                                false,
                                0),
                        new Manifest.Source(state.life().clusterId(), "1", "m", "e", "3.6.0", 1, "agreed", List.of()),
                        Manifest.Subject.NONE,
                        new Manifest.Times(time, time.plusSeconds(1), 1000),
                        new Manifest.Tool("rekindle", "test"))
                .withControlPlane(Optional.of(directory)
                        .filter(node -> !node.isEmpty())
                        .map(node -> new ControlPlane(
                                "kubeadm",
                                Optional.empty(),
                                node,
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty())));
        byte[] json = ManifestJson.write(manifest);
        signing.signer()
                .ifPresent(signer ->
                        objects.put(keys.signature(), signer.sign(json).write()));
        objects.put(keys.manifest(), json);
        Item item = Item.of(Item.Type.BACKUP, directory, keys.object().value(), moment);
        written.put(item.name(), item);
        return item;
    }

    void publish(String directory, Item.Type type, Moment moment) throws IOException {
        State state = moment.state();
        var record = new HistoryRecord(
                HistoryRecord.Kind.valueOf(type.name()),
                instant(moment.clock()),
                state.life().clusterId(),
                type == Item.Type.UNDONE ? 0 : state.revision(),
                type != Item.Type.ACCEPTED && state.life().hasOwnClusterId(),
                Optional.empty());
        StoredHistory.publish(objects, new ObjectPrefix(directory), record, signing.signer());
        for (StoredObject object :
                objects.list(BackupKeys.historyOf(new ObjectPrefix(directory))).objects()) {
            written.putIfAbsent(
                    object.key().value(), Item.of(type, directory, object.key().value(), moment));
        }
    }

    void append(SegmentFile file, Item item) throws IOException {
        new ChangeLog(objects, new ObjectPrefix(item.directory())).append(file);
        written.put(keyOf(item), item);
    }

    private static String keyOf(Item item) {
        return item.isSegment()
                ? item.directory() + "change_log/" + new SegmentId(item.name(), item.sequence()).path()
                : item.name();
    }

    private static String manifestOf(Item backup) {
        return backup.name().replace(".db.gz", ".manifest.json");
    }

    /** Takes what has arrived from another store for valid, since a copy must not pass damage on. */
    void learnFrom(SimulatedStore source) {
        source.written.forEach((key, item) -> written.put(
                key,
                new Item(
                        item.type(),
                        item.directory(),
                        item.name(),
                        item.sequence(),
                        item.moments(),
                        item.end(),
                        Condition.VALID)));
    }

    /** Returns what is left, in the order of writing. */
    List<Item> items() {
        var left = new ArrayList<Item>();
        written.forEach((key, item) -> {
            if (item.isBackup() && objects.contains(manifestOf(item))) {
                boolean unsigned = signing.verifier().isPresent() && !objects.contains(manifestOf(item) + ".sig");
                Item found = objects.contains(key) ? item : item.degraded(Condition.MANIFEST_ONLY);
                left.add(unsigned ? item.degraded(Condition.UNTRUSTED) : found);
            } else if (objects.contains(key)) {
                left.add(item.isBackup() ? item.degraded(Condition.UNTRUSTED) : item);
            }
        });
        return left;
    }

    List<Item> items(String directory) {
        return items().stream()
                .filter(item -> item.directory().startsWith(directory))
                .toList();
    }

    boolean hasLostAnything() {
        return items().stream().filter(Item::isValid).count() < written.size();
    }

    void expire(int count) {
        objects.objects().stream()
                .sorted(Comparator.comparing(StoredObject::lastModified))
                .limit(count)
                .forEach(object -> objects.remove(object.key().value()));
    }

    /** Applies an event that harms one object. */
    void harm(Event event) throws IOException {
        List<Item> targets = items().reversed().stream()
                .filter(item -> item.isValid() && (item.isRecord() || event.kind() != Event.Kind.LOSE_RECORD))
                .toList();
        if (targets.isEmpty()
                || (event.kind() == Event.Kind.UNSIGN && signing.verifier().isEmpty())) {
            return;
        }
        Item item = targets.get(event.number() % targets.size());
        boolean ofManifest = item.isBackup() && event.has(Option.MANIFEST);
        String key = ofManifest ? manifestOf(item) : keyOf(item);
        Condition condition = item.isBackup() && !ofManifest ? Condition.MANIFEST_ONLY : Condition.UNTRUSTED;
        switch (event.kind()) {
            case CUT -> objects.alter(key, bytes -> Arrays.copyOf(bytes, bytes.length / 2));
            case DAMAGE -> condition = flipLastBit(item, event.has(Option.MARKED));
            case UNSIGN -> {
                if (item.isBackup()) {
                    objects.remove(manifestOf(item) + ".sig");
                } else {
                    objects.alter(
                            key,
                            bytes -> new String(bytes, StandardCharsets.ISO_8859_1)
                                    .replaceFirst("\n[^\n]+", "\n")
                                    .getBytes(StandardCharsets.ISO_8859_1));
                }
            }
            default -> objects.remove(key);
        }
        written.put(keyOf(item), item.degraded(condition));
    }

    private Condition flipLastBit(Item item, boolean marked) throws IOException {
        var key = new ObjectKey(keyOf(item));
        // A segment without changes ends with its header.
        boolean hasBody = item.isBackup()
                || !objects.bytes(key, objects.head(key).orElseThrow().version())
                        .endsWith(ByteString.copyFromUtf8("\n"));
        objects.alter(key.value(), bytes -> {
            bytes[bytes.length - 1] ^= 1;
            return bytes;
        });
        if (marked && item.isBackup()) {
            new SuspectMark(key, "expected", "found").write(objects);
        }
        return hasBody ? Condition.DAMAGED : Condition.UNTRUSTED;
    }
}
