package dev.rekindle.architecture.stores;

import static dev.rekindle.architecture.stores.EntryPoints.Question.at;
import static dev.rekindle.architecture.stores.EntryPoints.Question.before;
import static dev.rekindle.architecture.stores.EntryPoints.Question.end;
import static dev.rekindle.architecture.stores.EntryPoints.Question.latest;
import static dev.rekindle.architecture.stores.EntryPoints.Question.named;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.architecture.stores.EntryPoints.Answer;
import dev.rekindle.architecture.stores.EntryPoints.Question;
import dev.rekindle.backup.BackupEvent;
import dev.rekindle.backup.BackupListener;
import dev.rekindle.backup.BackupOptions;
import dev.rekindle.backup.BackupPipeline;
import dev.rekindle.backup.BackupRequest;
import dev.rekindle.drill.DrillRecorder;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.SuspectMark;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** The rows of {@link SelectionTableIT}. Each scenario has its own etcd and store, and asks its questions on the way. */
final class SelectionCases {
    private final EntryPoints entryPoints;
    private final Path work;
    private final Site site;
    private final FileStore store;
    private final Map<Long, String> states = new HashMap<>();
    private final Map<String, List<Answer>> answers = new HashMap<>();

    private interface Scenario {
        void run(SelectionCases cases) throws Exception;
    }

    private SelectionCases(EntryPoints entryPoints, Path work, Site site, FileStore store) {
        this.entryPoints = entryPoints;
        this.work = work;
        this.site = site;
        this.store = store;
    }

    /** Runs the scenarios side by side, because they mostly wait. */
    static Map<String, List<Answer>> askAll(EntryPoints entryPoints, Path work) throws Exception {
        List<Scenario> scenarios = List.of(
                SelectionCases::oneEtcd,
                SelectionCases::emptied,
                SelectionCases::undone,
                SelectionCases::untrustedBackups,
                SelectionCases::restored,
                SelectionCases::twoEtcds,
                SelectionCases::severalNodes,
                SelectionCases::slowBackup,
                SelectionCases::damagedBase);
        var runs = new ArrayList<Future<Map<String, List<Answer>>>>();
        try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
            scenarios.forEach(scenario -> runs.add(threads.submit(() -> {
                try (var site = new Site(work, entryPoints.newStore());
                        FileStore store = FileStore.open(site.store())) {
                    var cases = new SelectionCases(entryPoints, work, site, store);
                    scenario.run(cases);
                    return cases.answers;
                }
            })));
        }
        var all = new HashMap<String, List<Answer>>();
        for (var run : runs) {
            all.putAll(run.get());
        }
        return all;
    }

    private void oneEtcd() throws Exception {
        backUp("a");
        backUp("b");
        ask("no log", latest(), end(), at("time of b", awaitNextSecond()));

        // The recorder asks for no base if a recent backup has the present revision.
        write("b");
        long revision;
        Instant time;
        try (DrillRecorder recorder = record(site, "")) {
            revision = write("c");
            time = recorder.awaitSecond();
            write("d", recorder);
        }
        Instant past = awaitNextSecond();
        ask(
                "log after backup b",
                latest(),
                end(),
                at("time of c", time),
                at("revision of c", revision),
                at("past the end", past));
    }

    private void emptied() throws Exception {
        raiseRevision();
        Instant full = recordTwo("a", "b");
        site.empty();
        Instant empty = recordTwo("x", "y");
        ask("emptied", latest(), end(), at("time of b", full), at("time of y", empty));

        site.rekindle("accept", site.store(), "--sign-key", site.signKey()).orFail();
        ask("emptied, accepted", latest(), end(), at("time of y", empty));
    }

    private void restored() throws Exception {
        Path first = backUp("a");
        raiseRevision();
        backUp("b");
        site.restore(true, false, "--from", first);
        backUp("r");
        askWithAndWithoutRecords("restored");
    }

    private void undone() throws Exception {
        Path oldData = site.etcd().dataDir();
        site.restore(true, true, "--from", backUp("a"));
        write("r");
        Instant time;
        try (DrillRecorder recorder = record(site, "")) {
            time = recorder.awaitSecond();
        }
        askWithAndWithoutRecords("bumped");

        site.undo(oldData);
        ask("just undone", latest(), end(), at("time of r", time));
        backUp("u");
        askWithAndWithoutRecords("undone");
    }

    private void twoEtcds() throws Exception {
        raiseRevision();
        write("a");
        Instant time;
        try (var other = new Site(work, site.store());
                DrillRecorder own = record(site, "")) {
            own.awaitSecond();
            other.etcd().api().put(EntryPoints.STATE, "other");
            try (DrillRecorder foreign = record(other, "")) {
                time = foreign.awaitSecond();
                backUp("b");
                foreign.awaitSecond();
            }
        }
        ask("two etcds", latest(), end(), at("time of a", time));
    }

    /** The longest log is neither the first nor the last by name. */
    private void severalNodes() throws Exception {
        write("a");
        Instant time;
        try (DrillRecorder longest = record(site, "node-2/")) {
            try (DrillRecorder first = record(site, "node-1/");
                    DrillRecorder last = record(site, "node-3/")) {
                time = write("b", longest);
                first.awaitMark(time);
                last.awaitMark(time);
            }
            write("c", longest);
        }
        ask("three nodes' logs", end().withoutOperator(), at("time of b", time).withoutOperator());
    }

    private void slowBackup() throws Exception {
        backUp("a");
        write("b");
        var during = new ArrayList<Instant>();
        BackupListener pause = event -> {
            if (event instanceof BackupEvent.Proved) {
                during.add(awaitNextSecond());
            }
        };
        new BackupPipeline(store, site.signer(), pause, InstantSource.system())
                .run(new BackupRequest(
                        List.of(Endpoint.parse(site.etcd().clientUrl(), Endpoint.Scheme.HTTP)),
                        ConnectionOptions.DEFAULTS,
                        BackupKeys.named(ObjectPrefix.ROOT, "slow", Instant.now()),
                        BackupOptions.DEFAULTS,
                        new Manifest.Subject(
                                Optional.of("slow"),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty()),
                        new Manifest.Tool("rekindle", "test")));
        ask("backup b across T", before("before T", during.getFirst()), at("time T", during.getFirst()));
    }

    private void untrustedBackups() throws Exception {
        Path older = backUp("a");
        Path newest = backUp("b");
        Path signature = site.store().resolve(keysOf(newest).signature().value());
        Path aside = Files.move(signature, site.newPath());
        ask("b unsigned", latest());
        Files.move(aside, signature);

        new SuspectMark(keysOf(newest).object(), "expected", "found").write(store);
        ask("b wrongly marked", latest());
        damage(newest);
        ask("b suspect", latest());

        Files.delete(site.store().resolve(keysOf(older).manifest().value()));
        ask("a without manifest", named("a by its URL", older));
    }

    private void damagedBase() throws Exception {
        write("a");
        Path base;
        try (DrillRecorder recorder = record(site, "")) {
            base = backUp("b");
            write("c", recorder);
        }
        damage(base);
        ask("base b damaged", end());
    }

    private void ask(String name, Question... questions) throws Exception {
        for (Question question : questions) {
            answers.put(
                    name + ": " + question.name(),
                    entryPoints.ask(site, question, revision -> states.getOrDefault(revision, "revision " + revision)));
        }
    }

    private void askWithAndWithoutRecords(String name) throws Exception {
        ask(name, latest());
        Path records =
                site.store().resolve(BackupKeys.historyOf(ObjectPrefix.ROOT).value());
        Path aside = Files.move(records, site.newPath());
        ask(name + ", no record", latest());
        Files.move(aside, records);
    }

    private long write(String state) {
        long revision = site.etcd().api().put(EntryPoints.STATE, state);
        assertThat(states.put(revision, state))
                .as("another state with this revision")
                .isNull();
        return revision;
    }

    /** Returns a recorded time at which etcd had the state. */
    private Instant write(String state, DrillRecorder recorder) throws Exception {
        write(state);
        return recorder.awaitSecond();
    }

    private Path backUp(String state) {
        write(state);
        return site.backUp();
    }

    /** Backs up one state, records the next, and returns its time. */
    private Instant recordTwo(String base, String change) throws Exception {
        write(base);
        try (DrillRecorder recorder = record(site, "")) {
            return write(change, recorder);
        }
    }

    private DrillRecorder record(Site source, String subdirectory) throws Exception {
        Path directory = Files.createDirectories(site.store().resolve(subdirectory));
        var recorder = new DrillRecorder(
                new ChangeLog(store, new ObjectPrefix(subdirectory)),
                ObjectEncoding.PLAIN,
                site.signer(),
                source.etcd().clientUrl(),
                ConnectionOptions.DEFAULTS);
        recorder.takeBase(() -> source.backUp(directory));
        return recorder;
    }

    private void raiseRevision() {
        IntStream.range(0, 10).forEach(i -> site.etcd().api().put("/other/" + i, "value"));
    }

    private static BackupKeys keysOf(Path backup) {
        return BackupKeys.ofObject(new ObjectKey(String.valueOf(backup.getFileName())));
    }

    /** Flips a bit as a bad disk does, so that no listing shows it. */
    private static void damage(Path file) throws IOException {
        FileTime modified = Files.getLastModifiedTime(file);
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.setLastModifiedTime(Files.write(file, bytes), modified);
    }

    /** Returns a whole second that is at least one second away, once it has passed. */
    static Instant awaitNextSecond() {
        Instant second = Instant.now().plusSeconds(2).truncatedTo(ChronoUnit.SECONDS);
        Await.until(
                "the next second", Duration.ofMinutes(1), () -> Instant.now().isAfter(second.plusMillis(10)));
        return second;
    }
}
