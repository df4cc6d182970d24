package dev.rekindle.node;

import dev.rekindle.common.names.ControlPlaneNames;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.node.controlplane.Distribution;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.node.controlplane.NodeRoot;
import dev.rekindle.objectstore.ByteRange;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.encoding.DataKey;
import dev.rekindle.repository.encoding.Decoding;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Rule;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.salvage.Backups;
import dev.rekindle.source.Caller;
import dev.rekindle.source.KeyFiles;
import dev.rekindle.source.Place;
import dev.rekindle.source.ScratchSpace;
import dev.rekindle.source.SelectedSnapshot;
import dev.rekindle.source.Source;
import dev.rekindle.source.Stores;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.flags.IncrementFlags;
import java.io.IOException;
import java.nio.channels.Channels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The backups that a request leads to. Closing it closes their store. */
final class BackupSource implements AutoCloseable {
    private final Source source;
    private final Selector selector;
    private final Catalogue catalogue;

    /** A plan has the warnings, so the source need not show them. */
    private record SilentCaller(Map<String, String> environment) implements Caller {
        @Override
        public void note(String text) {}
    }

    private BackupSource(Source source, Selector selector, NodeRoot root) throws IOException, CommandFailedException {
        this.source = source;
        this.selector = selector;
        Repository repository = source.repository().knowing(NodeHistory.read(root));
        Catalogue named = repository.catalogue();
        this.catalogue = named.prefix().equals(ObjectPrefix.ROOT)
                ? named
                : new CatalogueReader(source.store(), source.place().keys().verifier()).read(ObjectPrefix.ROOT);
        if (selector instanceof Selector.At) {
            // A log that is listed after the members were asked may be ahead of them, as if they had lost data.
            for (ObjectPrefix directory : named.logs()) {
                var _ = repository.index(directory);
            }
        }
    }

    static BackupSource open(NodeRoot root, NodeRequest request, Caller caller)
            throws IOException, CommandFailedException {
        KeyFiles keys = request.keys();
        Place home = Place.ofRecovery(keys)
                .orElseGet(() -> Place.of(
                        StoreUrl.of(root.resolve(ControlPlaneNames.DIRECTORY)).resolve(""), keys));
        Place place = request.from().isPresent() ? Place.parse(request.from().get(), keys) : home;
        if (place.url().scheme() != StoreUrl.Scheme.FILE && keys.verifier().isEmpty()) {
            throw ErrorReport.usage(
                            "a backup from a bucket must be signed, because a forged one would own the cluster",
                            "pass --recovery-file or --verify-key")
                    .asException();
        }
        if (request.from().isEmpty() && keys.recovery().isEmpty()) {
            DurableFiles.privateDirectory(home.url().localPath());
        }
        var source = new Source(place, new SilentCaller(caller.environment()));
        // The whole location tells of all members.
        if (Stores.inherits(request.from().orElseGet(home::toString), home.url())
                && place.url().path().startsWith(home.url().path())) {
            source.within(home.url());
        }
        try {
            return new BackupSource(source, request.selector(), root);
        } catch (IOException | CommandFailedException | RuntimeException e) {
            source.close();
            throw e;
        }
    }

    static Manifest manifest(CatalogueEntry entry) {
        return entry.state().readManifest().orElseThrow();
    }

    List<ClusterSituation.Membership> memberships() {
        return restorable()
                .map(BackupSource::manifest)
                .map(manifest ->
                        new ClusterSituation.Membership(manifest.snapshot().bootRevision(), Peer.voters(manifest)))
                .toList();
    }

    private Stream<CatalogueEntry> restorable() {
        return catalogue.entries().stream().filter(CatalogueEntry::restorable);
    }

    /** Returns the distribution that the newest manifests name. */
    Optional<Distribution> distribution() {
        return restorable()
                .flatMap(entry -> manifest(entry).controlPlane().stream())
                .findFirst()
                .flatMap(plane -> Distribution.named(plane.distribution()));
    }

    /** Returns the backups that have a node's files, newest first. */
    List<CatalogueEntry> withFiles() {
        return restorable().filter(CatalogueEntry::hasFiles).toList();
    }

    /**
     * Selects what the request asks for.
     *
     * @param command precedes the flags of each state that a refusal offers
     */
    SelectedSnapshot select(String command) throws IOException, CommandFailedException {
        try {
            return source.advising(command).select(selector, Set.of());
        } catch (CommandFailedException e) {
            if (source.place().isDirectory()
                    ? restorable().findAny().isEmpty()
                    : source.entry().filter(entry -> entry.manifest().isEmpty()).isPresent()) {
                throw e.error()
                        .withNext("run this on a node that has a backup, or pass --recovery-file or --from."
                                + " To restore this node's own data, run: " + command + " --roll-forward")
                        .asException();
            }
            throw e;
        }
    }

    /** Also selects a file of another tool, such as talosctl's. One that is named like a backup has lost its manifest. */
    SelectedSnapshot selectAny(String command) throws IOException, CommandFailedException, RestoreException {
        return !source.place().isDirectory()
                        && source.entry()
                                .filter(entry -> entry.manifest().isEmpty()
                                        && BackupKeys.stamp(entry.key()).isEmpty())
                                .isPresent()
                ? source.select(selector, Set.of(), new IncrementFlags().choice(), true)
                : select(command);
    }

    /** Returns the backups to which a WAL may be applied. */
    Backups bases(ScratchSpace scratch) throws IOException, CommandFailedException, RestoreException {
        return Backups.in(source, scratch);
    }

    /** Returns the revision of the newest stored state, of whichever etcd; the highest if that is ambiguous, or else 0. */
    long newestRevision() throws IOException {
        try {
            return source.select(new Selector.At(new RestorePoint.AtEnd()), Set.of(Rule.FALL_BACK))
                    .chosen()
                    .orElseThrow()
                    .revision();
        } catch (CommandFailedException e) {
            return memberships().stream()
                    .filter(_ -> e.error().reason().equals("BackupAmbiguous"))
                    .mapToLong(ClusterSituation.Membership::revision)
                    .max()
                    .orElse(0);
        }
    }

    /** Adds the flags to a command that roll this node's WAL forward from these backups. */
    String rollForward(String command, NodeRequest request) {
        Place place = source.place();
        return command + " --roll-forward"
                + (request.from().isPresent() ? " --from " + place.argument(place.toString()) : "");
    }

    /** Returns the lines of a plan that say what was skipped, is in doubt, or is newer. */
    static List<String> warnings(SelectedSnapshot selected) {
        return selected.warnings().stream()
                .map(warning -> "WARNING: " + warning + ".")
                .toList();
    }

    String url(CatalogueEntry entry) throws CommandFailedException {
        return source.root().resolve(entry.key().value()).toString();
    }

    /** Returns a backup's decoded snapshot. It fails at its end if it does not match its manifest. */
    SnapshotServer.Opener opener(String key) throws IOException, CommandFailedException {
        Chosen chosen = source.select(new Selector.Named(new ObjectKey(key)), Set.of())
                .chosen()
                .orElseThrow();
        StoredObject object = chosen.backup().object().orElseThrow();
        ObjectStore store = source.store();
        Optional<DataKey> dataKey = source.place().keys().dataKey(chosen.manifest());
        return () -> Channels.newInputStream(
                Decoding.open(store.read(object.key(), object.version(), ByteRange.ALL), chosen.manifest(), dataKey));
    }

    /** Returns the verified files of a backup that {@linkplain CatalogueEntry#hasFiles has some}. */
    byte[] files(CatalogueEntry entry) throws IOException, CommandFailedException {
        return source.files(entry);
    }

    @Override
    public void close() {
        source.close();
    }
}
