package dev.rekindle.cli.drill;

import dev.rekindle.backup.BackupKeys;
import dev.rekindle.backup.BackupListener;
import dev.rekindle.backup.BackupOptions;
import dev.rekindle.backup.BackupPipeline;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.backup.BackupResult;
import dev.rekindle.backup.etcd.Endpoint;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.cli.console.Console;
import dev.rekindle.cli.store.Backups;
import dev.rekindle.objectstore.StoreProbe;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.url.StoreUrl;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;

/** Like {@link ThrowAwayStory}, but backs up to the user's store and restores directly from it. */
final class StoreStory implements Story {
    private final StoreUrl place;
    private final Path dir;
    private final Protagonist.Life life;
    private final String toolVersion;
    private final Console console;
    private final InstantSource clock = InstantSource.system();
    private final Rehearsal rehearsal;
    private final Protagonist etcd;
    private final List<Refusal> refusals = new ArrayList<>();
    private final Outcome outcome = new Outcome();

    private Optional<Shelf> opened = Optional.empty();
    private Optional<BackupResult> earlier = Optional.empty();
    private Optional<BackupResult> backup = Optional.empty();

    /**
     * @param place the store location in which the drill creates its directory
     * @param binary the etcd executable
     * @param dir the local working directory; deleted on close
     * @param toolVersion recorded in manifests
     */
    StoreStory(StoreUrl place, Path binary, Path dir, Protagonist.Life life, String toolVersion, Console console)
            throws IOException {
        this.place = place;
        this.dir = dir;
        this.life = life;
        this.toolVersion = toolVersion;
        this.console = console;
        this.rehearsal = new Rehearsal(binary, dir, ThrowAwayEtcd.PATIENT);
        this.etcd = new Protagonist(rehearsal, dir, life, outcome);
    }

    @Override
    public String subject() {
        return "a temporary etcd with " + Figures.count(life.keys()) + " keys, using " + place;
    }

    @Override
    public List<Scene> scenes() {
        List<Scene> scenes = new ArrayList<>(List.of(
                new Scene("the store creates an object, refuses to overwrite it, and deletes it", this::probe),
                new Scene("a real etcd runs", etcd::boot),
                new Scene(
                        "keys are written, with history, deletions, transactions, leases and a compaction",
                        etcd::write),
                new Scene(
                        "a snapshot is verified while it streams to the store; the manifest comes last", this::backUp),
                new Scene("the store lists it as the newest verified backup", this::list),
                new Scene("every byte is read back, verified and compared with the manifest", this::verify),
                new Scene("damaged backups in the store are refused, and leave nothing behind", this::refuseDamage),
                new Scene("etcd is killed and its data directory is deleted", etcd::lose),
                new Scene("it is restored directly from the store, with range requests and a ticket", this::restore),
                new Scene("etcd boots from it", etcd::reboot),
                new Scene("it accepts writes", etcd::takesWrites),
                new Scene("every key is equal: value, revisions, version and lease", etcd::everyKey),
                new Scene("HashKV is equal", () -> etcd.hashKv(copyOf("backup"))),
                new Scene(
                        "a second run changes nothing, and another restore is refused",
                        () -> etcd.restoreAgain(newest())),
                new Scene(
                        "a revision bump forces watchers of old revisions to start over", () -> etcd.bump(newest()))));
        scenes.addAll(SecondDisaster.scenes(etcd, this::backUpAgain, this::newest, copyOf("second")));
        scenes.add(new Scene(
                "the drill's objects, and no others, are deleted from the store", this::clear, Scene.When.ALWAYS));
        return scenes;
    }

    private List<Fact> probe() throws Exception {
        Instant now = clock.instant();
        opened = Optional.of(Shelf.open(place, now, console));
        outcome.identify("store", shelf().location());
        StoreProbe probe = shelf().probe();
        long warnings = probe.findings().stream()
                .filter(finding -> finding.verdict() == StoreProbe.Verdict.WARNING)
                .count();
        return List.of(
                new Fact("checks", Figures.count(probe.findings().size())),
                new Fact("warnings", Figures.count(warnings)));
    }

    private List<Fact> backUp() throws Exception {
        BackupResult saved = etcd.backUp((endpoint, name) -> {
            BackupResult result = save(endpoint, name);
            earlier = earlier.or(() -> Optional.of(result));
            return result;
        });
        backup = Optional.of(saved);
        outcome.identify("object", saved.object().key().value());
        outcome.identify("version", saved.object().version().value());
        return outcome.identify(saved.report());
    }

    /** Takes the second backup, which becomes the newest. */
    private List<Fact> backUpAgain() throws Exception {
        BackupResult saved = etcd.backUpAgain(this::save);
        requireNewest(saved);
        StoredCopy.make(shelf().store(), saved, copyOf("second"));
        return outcome.identifySecond(saved.report());
    }

    private BackupResult save(String endpoint, String name) throws Exception {
        var request = new BackupRequest(
                List.of(Endpoint.parse(endpoint, Endpoint.Scheme.HTTP)),
                ThrowAwayEtcd.PATIENT,
                BackupKeys.named(shelf().own(), name, clock.instant()),
                BackupOptions.DEFAULTS,
                Manifest.Subject.NONE,
                new Manifest.Tool("rekindle", toolVersion));
        return new BackupPipeline(shelf().store(), BackupListener.SILENT, clock).run(request);
    }

    private List<Fact> list() throws Exception {
        return requireNewest(saved());
    }

    private List<Fact> requireNewest(BackupResult saved) throws Exception {
        try (Backups.Found found = shelf().newest()) {
            StoredObject put = saved.object();
            StoredObject listed = found.entry().object().orElseThrow();
            if (!put.key().name().equals(listed.key().name())
                    || !shelf().store().stands(put)) {
                throw new ClaimFailedException(
                        "expected the newest to be " + put.key().name() + ", found " + listed.key());
            }
            return List.of(
                    new Fact("key", listed.key().value()),
                    new Fact("taken", found.entry().time().toString()));
        }
    }

    /** Verifies and copies both backups. The damage checks need the earlier one. */
    private List<Fact> verify() throws Exception {
        StoredCopy.make(shelf().store(), earlier.orElseThrow(), copyOf("earlier"));
        long before = System.nanoTime();
        StoredCopy.make(shelf().store(), saved(), copyOf("backup"));
        long nanos = System.nanoTime() - before;
        return List.of(new Fact("rate", Figures.rate(saved().report().size(), nanos)));
    }

    private List<Fact> refuseDamage() throws Exception {
        var stock = new StoreDamageKit.Stock(saved(), copyOf("backup"), earlier.orElseThrow(), copyOf("earlier"));
        try (var kit = new StoreDamageKit(shelf(), stock, dir)) {
            return Refusals.offerAll(kit.all(), rehearsal, refusals);
        }
    }

    private List<Fact> restore() throws Exception {
        return etcd.restore(newest());
    }

    private List<Fact> clear() throws Exception {
        return opened.isPresent() ? shelf().clear() : List.of();
    }

    @Override
    public List<Refusal> refusals() {
        return refusals;
    }

    @Override
    public List<Fact> headlines() {
        List<Fact> facts = new ArrayList<>(outcome.headlines(refusals));
        opened.ifPresent(shelf -> {
            int left = shelf.store().outstanding().size();
            facts.add(new Fact(
                    "objects put and removed", Figures.count(shelf.store().put())));
            facts.add(new Fact("left in the store", Figures.count(left)));
        });
        return facts;
    }

    @Override
    public List<Fact> identity() {
        return outcome.identity();
    }

    private Shelf shelf() {
        return opened.orElseThrow();
    }

    private BackupResult saved() {
        return backup.orElseThrow();
    }

    private Restorable newest() throws Exception {
        return shelf().restorable(shelf().newest());
    }

    private Path copyOf(String name) {
        return dir.resolve(name + ".db");
    }

    /**
     * Cleans up locally and in the store in parallel, so that an unresponsive store cannot use up the grace period
     * after an interrupt.
     */
    @Override
    public void close() {
        try (var here = Executors.newVirtualThreadPerTaskExecutor()) {
            var _ = here.submit(this::closeHere);
            opened.ifPresent(Shelf::close);
        }
    }

    private void closeHere() {
        etcd.close();
        Trees.delete(dir);
    }
}
