package dev.rekindle.repository.simulation;

import static dev.rekindle.repository.simulation.SimulatedStore.instant;
import static dev.rekindle.repository.simulation.SimulatedStore.seconds;
import static dev.rekindle.repository.simulation.Violation.require;

import com.google.protobuf.ByteString;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.encoding.Sha256;
import dev.rekindle.repository.log.LogCheck;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.LoggedRevision;
import dev.rekindle.repository.log.ReplayPlan;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.log.Segment;
import dev.rekindle.repository.log.SegmentReader;
import dev.rekindle.repository.select.Candidate;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.repository.select.RefusalException;
import dev.rekindle.repository.select.Repository;
import dev.rekindle.repository.select.Rule;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.repository.simulation.Answer.Refused;
import dev.rekindle.repository.simulation.Answer.Restored;
import dev.rekindle.repository.simulation.Model.Life;
import dev.rekindle.repository.simulation.Model.Origin;
import dev.rekindle.repository.simulation.Model.State;
import dev.rekindle.repository.simulation.Question.Program;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Asks the real repository about a store that does not change meanwhile, and has the {@link Oracle} judge the answers. */
final class StoreCheck {
    private final Model model;
    private final SimulatedStore store;
    private final Consumer<String> count;
    private final List<Item> items;
    private final Oracle oracle;
    private final Map<String, Repository> repositories = new HashMap<>();
    private final Map<String, Map<String, String>> built = new HashMap<>();
    private final Set<String> followed = new HashSet<>();

    StoreCheck(Model model, SimulatedStore store, Consumer<String> count) {
        this.model = model;
        this.store = store;
        this.count = count;
        this.items = store.items();
        this.oracle = new Oracle(model, items);
    }

    void run(int limit, Random random) throws IOException {
        var questions = new LinkedHashSet<>(List.of(Question.LATEST, Question.END));
        var moments = new ArrayList<>(model.moments());
        if (!moments.isEmpty()) {
            questions.add(new Question(Question.Kind.TIME, moments.getLast().clock() + 12));
        }
        Collections.shuffle(moments, random);
        moments.stream()
                .limit(limit)
                .forEach(each -> questions.add(new Question(Question.Kind.TIME, each.clock() + 5)));
        moments.reversed().stream().limit(limit / 2).forEach(each -> {
            questions.add(new Question(Question.Kind.BEFORE, each.clock() + 5));
            for (int back : limit > 2 ? List.of(0, 1) : List.of(random.nextInt(2))) {
                questions.add(new Question(Question.Kind.REVISION, each.state().revision() - back));
            }
        });
        var others = new ArrayList<>(List.of(Program.RECOVER, Program.OPERATOR));
        if (items.stream().noneMatch(item -> item.life().origin() == Origin.SECOND)
                && items.stream().anyMatch(item -> item.life().hasOwnClusterId())) {
            others.add(Program.OPERATOR_OWN);
        }
        for (Question question : questions) {
            Answer plain = ask(question, Program.RESTORE);
            Collections.shuffle(others, random);
            for (Program program : others.subList(0, Math.min(limit / 2, others.size()))) {
                Answer answer = ask(question, program);
                require(
                        agree(plain, answer) || mayDiffer(question, program, plain, answer),
                        "programs differ only by their rules",
                        question,
                        program,
                        plain,
                        answer);
            }
        }
        checkListing(limit, random);
    }

    private static boolean mayDiffer(Question question, Program program, Answer plain, Answer other) {
        boolean warned = plain instanceof Restored state && !state.warnings().isEmpty();
        boolean refusesPoint = question.isPoint() && warned && other instanceof Refused;
        return switch (program) {
            case RESTORE -> false;
            case RECOVER ->
                plain instanceof Refused
                        && (question.kind() == Question.Kind.TIME || question.kind() == Question.Kind.END);
            case OPERATOR -> refusesPoint;
            case OPERATOR_OWN ->
                refusesPoint
                        || (plain instanceof Refused refused
                                && Set.of("TWO_ETCDS", "DAMAGED").contains(refused.kind()));
        };
    }

    private static boolean agree(Answer one, Answer other) {
        return (one instanceof Restored first && other instanceof Restored second)
                ? (first.keys().equals(second.keys()) && first.revision() == second.revision())
                : (one instanceof Refused && other instanceof Refused);
    }

    private Answer ask(Question question, Program program) throws IOException {
        Selector selector = switch (question.kind()) {
            case BEFORE -> new Selector.Latest(instant(question.value()));
            case TIME -> new Selector.At(new RestorePoint.AtTime(instant(question.value())));
            case REVISION -> new Selector.At(new RestorePoint.AtRevision(question.value(), Optional.empty()));
            case END -> new Selector.At(new RestorePoint.AtEnd());
        };
        Set<Rule> rules = switch (program) {
            case RESTORE -> Set.of();
            case RECOVER -> Set.of(Rule.FALL_BACK);
            case OPERATOR -> Set.of(Rule.REFUSE_DOUBTFUL_POINT, Rule.BELIEVE_MARKS);
            case OPERATOR_OWN -> Set.of(Rule.REFUSE_DOUBTFUL_POINT, Rule.BELIEVE_MARKS, Rule.ONE_ETCD);
        };
        Answer answer;
        try {
            answer = restore("", selector, rules);
        } catch (RefusalException e) {
            answer = new Refused(
                    e.kind().name(),
                    String.valueOf(e.getMessage()),
                    e.candidates().size());
            count.accept("refusal " + e.kind());
            for (Candidate offered : e.candidates()) {
                follow(
                        offered.source().directory(),
                        offered.selector(),
                        offered.revision(),
                        "a refusal's advice works");
            }
        } catch (LogException e) {
            requireLookalike(e);
            answer = new Refused(e.reason().name(), String.valueOf(e.getMessage()), 1);
        }
        try {
            count.accept(oracle.judge(question, program, answer).name());
        } catch (Violation e) {
            throw e.about(program + " " + question + ": " + answer);
        }
        return answer;
    }

    /** Restores a state that the product has promised. Only damage that no listing shows may prevent that. */
    private void follow(String directory, Selector selector, long revision, String property) throws IOException {
        if (!followed.add(directory + selector)) {
            return;
        }
        try {
            State state = oracle.requireTrueKeys(restore(directory, selector, Set.of(Rule.REFUSE_DOUBTFUL_POINT)));
            require(state.revision() == revision, property, selector, state);
            count.accept(property);
        } catch (RefusalException e) {
            require(dependsOnHiddenDamage(directory, selector, revision, e), property, selector, e);
        } catch (LogException e) {
            requireLookalike(e);
        }
    }

    /** No listing shows that a log's only base is of another life with the same cluster ID, revision and time. */
    private void requireLookalike(LogException failure) throws LogException {
        List<Life> lives = items.stream().map(Item::life).distinct().toList();
        if (failure.reason() != LogException.Reason.MISMATCH
                || lives.stream().map(Life::clusterId).distinct().count() == lives.size()) {
            throw failure;
        }
        count.accept("a build refused the base of another life");
    }

    private boolean dependsOnHiddenDamage(
            String directory, Selector selector, long revision, RefusalException refusal) {
        return store.items(directory).stream()
                .filter(Item::hidesDamage)
                .anyMatch(item -> item.isBackup()
                        ? refusal.kind() == RefusalException.Kind.DAMAGED
                        : selector.equals(at(revision, item.name()))
                                && item.first().state().revision() <= revision);
    }

    /** Restores the first and the last of each timeline's points. */
    void requireRestorable(List<Evidence.Point> points, String property) throws IOException {
        for (List<Evidence.Point> timeline : points.stream()
                .collect(Collectors.groupingBy(each -> each.item().name()))
                .values()) {
            for (Evidence.Point point : List.of(timeline.getFirst(), timeline.getLast())) {
                follow(
                        point.item().directory(),
                        at(point.revision(), point.item().name()),
                        point.revision(),
                        property);
            }
        }
    }

    private static Selector at(long revision, String timeline) {
        return new Selector.At(new RestorePoint.AtRevision(revision, Optional.of(timeline)));
    }

    /** The catalogue and the window are what list, metrics and statuses show, and verify adds the check of the log. */
    private void checkListing(int limit, Random random) throws IOException {
        Catalogue catalogue = open("").catalogue();
        var verified = new ArrayList<>(
                catalogue.entries().stream().filter(CatalogueEntry::verified).toList());
        Collections.shuffle(verified, random);
        for (CatalogueEntry entry : verified.subList(0, Math.min(limit / 2, verified.size()))) {
            follow(
                    "",
                    new Selector.Named(entry.key()),
                    entry.observation().orElseThrow().lastRevision(),
                    "a listed backup restores");
        }
        for (ObjectPrefix directory : catalogue.logs()) {
            LogIndex index = open("").index(directory);
            for (RestoreWindow.Range range : index.window().ranges()) {
                for (long revision : List.of(range.firstRevision(), range.lastRevision())) {
                    follow(directory.value(), at(revision, range.timeline()), revision, "a listed range restores");
                }
            }
            if (store.items(directory.value()).stream().anyMatch(item -> item.isSegment() && !item.isValid())) {
                require(!LogCheck.of(index.log()).problems().isEmpty(), "verify finds a damaged segment");
                count.accept("verify finds a damaged segment");
            }
        }
    }

    private Repository open(String directory) {
        return repositories.computeIfAbsent(directory, store::open);
    }

    private Restored restore(String directory, Selector selector, Set<Rule> rules) throws IOException {
        Repository repository = open(directory);
        return repository.read(selector, rules, chosen -> {
            String source = chosen.replay()
                    .map(ReplayPlan::timeline)
                    .orElse(chosen.backup().key().value());
            String build = chosen.backup().key() + " " + source + " " + chosen.revision();
            Map<String, String> keys = built.get(build);
            if (keys == null) {
                try {
                    keys = build(repository, chosen);
                } catch (LogException e) {
                    // A repository remembers damage, and the next command would not.
                    repositories.remove(directory);
                    count.accept("a build met damage");
                    throw e;
                }
                built.put(build, keys);
            }
            return describe(selector, chosen, keys);
        });
    }

    private Restored describe(Selector selector, Chosen chosen, Map<String, String> keys) throws LogException {
        CatalogueEntry base = chosen.backup();
        boolean endsWithBase = selector instanceof Selector.At(RestorePoint.AtEnd())
                && chosen.manifest().snapshot().bootRevision() == chosen.revision()
                && base.time().isAfter(chosen.time());
        Optional<ReplayPlan> replay = chosen.replay().filter(_ -> !endsWithBase);
        var restored = new Restored(
                keys,
                chosen.revision(),
                base.directory(),
                replay.map(ReplayPlan::timeline).orElse(base.key().value()),
                seconds(replay.map(ReplayPlan::time).orElse(base.time())),
                chosen.warnings(),
                chosen.newerChanges().isPresent());
        if (oracle.hasLookalikeBase(restored, base.key().value())) {
            count.accept("exempt: only HashKV can tell the base from the log's own");
            throw new LogException(LogException.Reason.MISMATCH, "the base is of another life");
        }
        return restored;
    }

    /** Unlike a real build it compares no HashKV, so a base of another life can show as wrong keys. */
    private Map<String, String> build(Repository repository, Chosen chosen) throws IOException {
        StoredObject base = chosen.backup().object().orElseThrow();
        ByteString snapshot = store.objects.bytes(base.key(), base.version());
        if (!Sha256.hexOf(snapshot.toByteArray())
                .equals(chosen.manifest().object().sha256())) {
            throw LogException.damagedBase(base.key() + " does not have the SHA-256 of its manifest");
        }
        var keys = new TreeMap<String, String>();
        Rows.apply(snapshot.toStringUtf8(), keys);
        if (chosen.replay().isPresent()) {
            ReplayPlan plan = chosen.replay().get();
            try (SegmentReader segments =
                    repository.log(BackupKeys.directoryOf(base.key())).read(plan.segments())) {
                replay(segments, plan, keys);
            }
        }
        return keys;
    }

    private static void replay(SegmentReader segments, ReplayPlan plan, Map<String, String> keys) throws IOException {
        long base = plan.manifest().snapshot().bootRevision();
        Map<String, String> ofBase = Map.copyOf(keys);
        for (long reached = 0; reached < plan.revision(); ) {
            Segment segment;
            try {
                segment = segments.next();
            } catch (LogException e) {
                if (base == plan.revision()) {
                    return;
                }
                throw e;
            }
            for (LoggedRevision next : segment.revisions()) {
                if (next.number() >= base && next.number() <= plan.revision()) {
                    next.changes().forEach(change -> Rows.apply(change.row().toStringUtf8(), keys));
                }
                if (next.number() == base && !keys.equals(ofBase)) {
                    throw LogException.foreignBase(base);
                }
            }
            reached = segment.header().lastRevision();
        }
    }
}
