package dev.rekindle.repository.simulation;

import static dev.rekindle.repository.simulation.SimulatedStore.instant;
import static dev.rekindle.repository.simulation.Violation.require;

import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.copy.CopyException;
import dev.rekindle.repository.copy.CopySignature;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.LogRetention;
import dev.rekindle.repository.log.SegmentId;
import dev.rekindle.repository.log.StoredSegment;
import dev.rekindle.repository.mirror.DirectoryMirror;
import dev.rekindle.repository.mirror.Mirror;
import dev.rekindle.repository.retention.DeletionConfirmation;
import dev.rekindle.repository.retention.Prune;
import dev.rekindle.repository.retention.RetentionPlan;
import dev.rekindle.repository.retention.RetentionPolicy;
import dev.rekindle.repository.select.RefusalException;
import dev.rekindle.repository.simulation.Event.Option;
import dev.rekindle.repository.simulation.Model.Life;
import dev.rekindle.repository.simulation.Model.Moment;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Plays one history. An event takes ten seconds: etcd changes at 0, recorders mark at 1 and 9, and backups start at 2. */
final class Simulation {
    /** The product allows for a minute between the clocks of two nodes, so replacing their etcd has to take longer. */
    private static final long NODES_DOWNTIME = 70;

    private record Note(Item.Type type, Moment moment, Set<String> publishedIn) {}

    private final Scenario scenario;
    private final Consumer<String> count;
    private final Model model = new Model();
    private final SimulatedStore store;
    private final SimulatedStore copy;
    private final List<String> directories;
    private final List<Note> journal = new ArrayList<>();
    private final Map<String, SimulatedRecorder> recorders = new TreeMap<>();
    private final Map<String, NavigableMap<SegmentId, StoredSegment>> sealed = new HashMap<>();
    private long time;

    Simulation(Scenario scenario, SimulatedStore.Signing keys, Consumer<String> count) {
        SimulatedStore.Signing signing = scenario.signed() ? keys : SimulatedStore.Signing.NONE;
        this.scenario = scenario;
        this.count = count;
        this.store = new SimulatedStore(() -> instant(time), signing);
        this.copy = new SimulatedStore(() -> instant(time), signing);
        this.directories = scenario.nodes() == 1
                ? List.of("")
                : List.of("m0/", "m1/", "m2/").subList(0, scenario.nodes());
    }

    /** Plays all events, and then asks for this many of the times and of the revisions. */
    void run(int questions) throws IOException {
        for (Event event : scenario.events()) {
            play(event);
        }
        var random = new Random(scenario.toString().hashCode());
        new StoreCheck(model, store, count).run(questions, random);
        if (!copy.items().isEmpty()) {
            new StoreCheck(model, copy, count).run(questions / 2, random);
        }
    }

    private void play(Event event) throws IOException {
        String directory = directories.get(Math.floorMod(event.number(), directories.size()));
        boolean ofSecond = event.has(Option.SECOND);
        time += switch (event.kind()) {
            case WAIT -> event.number() / 10 * 10L;
            case RESTORE, UNDO, EMPTY -> directories.size() > 1 ? NODES_DOWNTIME : 0;
            default -> 0;
        };
        Moment before = model.moment(time, false);
        model.apply(event, time);
        switch (event.kind()) {
            case RECORD ->
                recorders.computeIfAbsent(
                        directory + ofSecond,
                        _ -> new SimulatedRecorder(
                                model,
                                store,
                                directory,
                                ofSecond,
                                sealed.computeIfAbsent(directory, _ -> new TreeMap<>())));
            case PAUSE -> recorders.remove(directory + ofSecond);
            case RESTORE, UNDO -> note(event, before);
            case BACKUP -> backUp(directory, ofSecond);
            case ACCEPT ->
                store.publish(
                        directory, Item.Type.ACCEPTED, backUp(directory, false).first());
            case PRUNE -> prune(Math.max(1, event.number()), before.clock());
            case COPY -> copy(Math.max(1, event.number()), before.clock());
            case EXPIRE -> store.expire(event.number());
            case DAMAGE, CUT, DELETE, UNSIGN, LOSE_RECORD -> store.harm(event);
            case WRITE, WAIT, COMPACT, EMPTY, STEP_CLOCK -> {}
        }
        record(event);
        time += 10;
    }

    private void record(Event event) throws IOException {
        for (SimulatedRecorder recorder : recorders.values()) {
            recorder.mark(time + 1);
            if (recorder.startsTimeline() && !event.has(Option.NO_BASE)) {
                backUp(recorder.directory, recorder.ofSecond);
            }
            recorder.mark(time + 9);
            // After other events the log of the quiet etcd stays behind.
            if (recorder.startsTimeline()
                    || Set.of(Event.Kind.WRITE, Event.Kind.WAIT, Event.Kind.RECORD)
                            .contains(event.kind())) {
                recorder.seal();
            }
        }
    }

    private void note(Event event, Moment before) {
        Life replaced = before.state().life();
        if (event.has(Option.RECORDED)) {
            journal.add(new Note(Item.Type.RESTORED, model.moment(time, false), new HashSet<>()));
        } else if (model.isUndone(replaced)
                && replaced.hasOwnClusterId()
                && journal.stream()
                        .anyMatch(note -> note.moment().state().life().equals(replaced))) {
            journal.add(new Note(Item.Type.UNDONE, before, new HashSet<>()));
        }
    }

    private Item backUp(String directory, boolean ofSecond) throws IOException {
        for (Note note : journal) {
            if (!ofSecond && note.publishedIn().add(directory)) {
                store.publish(directory, note.type(), note.moment());
            }
        }
        return store.backUp(directory, model.moment(time + 2, ofSecond));
    }

    private void prune(int amount, long clock) throws IOException {
        RetentionPolicy policy = RetentionPolicy.EVERYTHING
                .with(RetentionPolicy.Keep.last(amount))
                .with(new RetentionPolicy.Guards(1, Duration.ZERO, Duration.ofMinutes(5), 25));
        for (String directory : directories) {
            var before = new Oracle(model, store.items(directory));
            LogIndex index = store.open(directory).index(new ObjectPrefix(directory));
            LogRetention.plan(index, instant(clock), Duration.ofMinutes(amount)).apply(index.log());
            Catalogue catalogue = store.open(directory).catalogue();
            new Prune(store.objects, _ -> count.accept("pruned"))
                    .run(RetentionPlan.of(
                            policy,
                            catalogue.entries(),
                            instant(clock),
                            Optional.of(Duration.ofSeconds(time - clock)),
                            new DeletionConfirmation.SinglePass(),
                            catalogue.history().records()));
            before.requireLastGoodBackup(store.items(directory), "retention keeps the last good backup");
            new StoreCheck(model, store, count)
                    .requireRestorable(before.recordedSince(clock - 60L * amount), "retention keeps the window");
        }
    }

    private void copy(int minutes, long clock) throws IOException {
        for (String directory : directories) {
            ChangeLog target = copy.open(directory).log(new ObjectPrefix(directory));
            var source = new Oracle(model, store.items(directory));
            boolean first = copy.items(directory).isEmpty();
            boolean complete = mirror(directory, target);
            copy.learnFrom(store);
            if (complete) {
                Optional<ObjectStoreException> _ =
                        Mirror.applyWindow(LogIndex.read(target), instant(clock), Duration.ofMinutes(minutes));
                source.requireLastGoodBackup(copy.items(directory), "a copy has the last good backup");
                // An earlier copy may have had the shortest window.
                new StoreCheck(model, copy, count)
                        .requireRestorable(
                                source.recordedSince(clock - 60L * (first ? minutes : 1)), "a copy has the window");
            }
        }
    }

    private boolean mirror(String directory, ChangeLog target) throws IOException {
        CopySignature signature = CopySignature.of(store.signing.verifier(), store.signing.signer());
        List<Item> items = store.items(directory);
        try {
            new DirectoryMirror(store.open(directory), target, signature, _ -> _ -> {})
                    .run(Instant.MAX)
                    .requireComplete();
            return true;
        } catch (RefusalException e) {
            require(items.stream().noneMatch(item -> item.isBackup() && item.isValid()), "a copy is not refused", e);
        } catch (LogException | CopyException | DirectoryMirror.ForeignTargetException e) {
            require(store.hasLostAnything(), "an intact store is copied", e);
        }
        return false;
    }
}
