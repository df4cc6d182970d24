package dev.rekindle.source;

import dev.rekindle.common.text.ShellWord;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.localize.source.HttpSource;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.encoding.PrivateKeys;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.repository.select.Candidate;
import dev.rekindle.repository.select.RefusalException;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Rule;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.repository.verify.FilesScan;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads a {@link Place}. Every program opens its backups here. The store is opened on first use. Not thread-safe. */
public final class Source implements AutoCloseable {
    private static final int ENCRYPTION_HEADER_BYTES = 40;

    private final Place place;
    private final Caller caller;
    private Optional<StoreUrl> outer = Optional.empty();
    private String command = "";
    private @Nullable Repository repository;

    public Source(Place place, Caller caller) {
        this.place = place;
        this.caller = caller;
    }

    /** Opens the store at a directory that contains the place, so that object keys are relative to it. */
    public Source within(StoreUrl directory) {
        outer = Optional.of(directory);
        return this;
    }

    /** Makes a refusal print this command before the flags of each candidate. */
    public Source advising(String start) {
        command = start + " ";
        return this;
    }

    public Place place() {
        return place;
    }

    Caller caller() {
        return caller;
    }

    /** Returns the directory to which object keys are relative: by default the place, or the directory of its object. */
    public StoreUrl root() throws CommandFailedException {
        StoreUrl url = place.url();
        return outer.orElseGet(() -> new StoreUrl(url.scheme(), url.bucket(), parent(url.path()), url.parameters()));
    }

    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    private String below() throws CommandFailedException {
        return place.url().path().substring(root().path().length());
    }

    /** Returns the key of a place that is not a directory. */
    public ObjectKey key() throws CommandFailedException {
        try {
            return new ObjectKey(below());
        } catch (IllegalArgumentException e) {
            throw Stores.invalidUrl(place.url(), e);
        }
    }

    /** Returns the repository of the directory, or of the directory that contains the object. */
    public Repository repository() throws IOException, CommandFailedException {
        if (repository == null) {
            var prefix = new ObjectPrefix(parent(below()));
            Optional<ManifestVerifier> verifier = place.keys().verifier();
            List<PrivateKeys> keys = place.keys().privateKeys();
            repository = new Repository(Stores.openDirectory(root(), caller), prefix, verifier, keys);
        }
        return repository;
    }

    public ObjectStore store() throws IOException, CommandFailedException {
        return repository().store();
    }

    /** Selects a backup with a manifest, or a point, and shows the warnings. {@link Selector#LATEST} of an object is that object. */
    public SelectedSnapshot select(Selector selector, Set<Rule> rules) throws IOException, CommandFailedException {
        Selector exact = exact(selector);
        try {
            return new SelectedBackup(this, exact, rules, repository().resolve(exact, rules));
        } catch (RefusalException e) {
            throw refusal(e, exact).asException();
        }
    }

    /**
     * Also selects the snapshots of other tools.
     *
     * @param withoutManifest whether a stored object may lack its manifest; a path or an HTTP URL always may
     */
    public SelectedSnapshot select(Selector selector, Set<Rule> rules, Increments increments, boolean withoutManifest)
            throws IOException, CommandFailedException, RestoreException {
        if (increments.replayed()) {
            return increments.select(this, selector);
        }
        if (place.isDirectory()) {
            return select(selector, rules);
        }
        requireNoChoice(selector);
        Optional<HttpSource> http = place.http();
        if (http.isPresent()) {
            return new OtherSnapshot(this, http.get());
        }
        if (withoutManifest || !place.isStored()) {
            Optional<Path> file = place.file();
            if (file.isPresent() && Files.exists(file.get()) && !hasManifest(file.get())) {
                increments.requireNone(file.get());
                return new OtherSnapshot(this, new FileSource(file.get()));
            }
            Optional<StoredObject> object =
                    entry().filter(entry -> entry.manifest().isEmpty()).flatMap(CatalogueEntry::object);
            if (object.isPresent()) {
                increments.requireNone(store(), key());
                return new OtherSnapshot(this, TicketSource.stored(store(), object.get(), root(), caller));
            }
        }
        return select(selector, rules);
    }

    /** Reads what is stored at a place that is not a directory, whatever its state. */
    public Optional<CatalogueEntry> entry() throws IOException, CommandFailedException {
        return new CatalogueReader(store(), place.keys().verifier()).readOne(key());
    }

    private Selector exact(Selector selector) throws CommandFailedException {
        if (place.isDirectory() || selector instanceof Selector.Named) {
            return selector;
        }
        requireNoChoice(selector);
        return new Selector.Named(key());
    }

    private static void requireNoChoice(Selector selector) throws CommandFailedException {
        if (!selector.equals(Selector.LATEST)) {
            throw ErrorReport.usage(
                            "a point in time selects its own backup",
                            "pass the directory with --from (its URL ends in '/'), or add --replay-increments for etcd-druid")
                    .asException();
        }
    }

    /** Returns whether a file is an encrypted backup. It has no magic number, but starts with the length of Tink's header. */
    public static boolean isEncrypted(Path file) {
        if (!file.toString().endsWith(".enc") || !Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            return in.read() == ENCRYPTION_HEADER_BYTES;
        } catch (IOException _) {
            return false; // whoever reads it reports that
        }
    }

    /** Returns whether a file has the manifest of a backup beside it. */
    public static boolean hasManifest(Path file) {
        try {
            return BackupKeys.manifestsOf(new ObjectKey(String.valueOf(file.getFileName()))).stream()
                    .anyMatch(key -> Files.exists(file.resolveSibling(key.name()), LinkOption.NOFOLLOW_LINKS));
        } catch (IllegalArgumentException _) {
            return false; // no backup can have this name
        }
    }

    /** Returns the verified files of a backup that {@linkplain CatalogueEntry#hasFiles has some}. */
    public byte[] files(CatalogueEntry entry) throws IOException, CommandFailedException {
        Manifest files = entry.state().readManifest().flatMap(Manifest::ofFiles).orElseThrow();
        return FilesScan.read(
                store(), entry.files().orElseThrow(), files, place.keys().dataKey(files));
    }

    /** Returns the flags that select a state, whatever the doubts. */
    public String flags(Candidate state) throws CommandFailedException {
        return state.isBackup()
                ? "--from " + argument(state.source().name())
                : flags(
                        state.source().directory(),
                        state.revision(),
                        state.range().orElseThrow().timeline());
    }

    String flags(String directory, long revision, String timeline) throws CommandFailedException {
        return "--from " + argument(directory) + " " + pointFlags(revision, timeline);
    }

    static String pointFlags(long revision, String timeline) {
        return "--at-revision " + revision + " --timeline " + ShellWord.quote(timeline);
    }

    /** Returns the URL of an object or a subdirectory, to be pasted into a shell. */
    public String argument(String key) throws CommandFailedException {
        return place.argument(root().resolve(key).toString());
    }

    /** Turns a refusal of this source's repository into its released reason, with advice. */
    public ErrorReport refusal(RefusalException refusal, Selector selector) throws IOException, CommandFailedException {
        return new RefusalReport(this, refusal, selector, command).create();
    }

    @Override
    public void close() {
        if (repository != null) {
            repository.store().close();
        }
    }
}
