package dev.rekindle.architecture.stores;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.api.Reason;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.remote.StoreServer;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.TestCa;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** The columns of {@link SelectionTableIT}. The operator reads the same directories as the commands, through a volume server. */
final class EntryPoints implements AutoCloseable {
    /** The key whose value names the state. */
    static final String STATE = "/state";

    private final Operator operator;
    private final Path volume;
    private final Path stores;
    private final StoreServer server;
    private final EtcdProcess recovered;

    /**
     * One request in both spellings.
     *
     * @param source of an EtcdRestore, with a place for destination and cluster; empty if the operator is not asked
     * @param object the backup, if one is named; no signature is required then
     */
    record Question(String name, List<Object> flags, String source, Optional<Path> object) {
        private Question(String name, String source, Object... flags) {
            this(name, List.of(flags), source, Optional.empty());
        }

        static Question latest() {
            return new Question("latest", "latest: {%s}");
        }

        static Question end() {
            return new Question("end", "pointInTime: {%s}", "--at=end");
        }

        static Question at(String name, Instant time) {
            return new Question(name, "pointInTime: {%s, time: '" + time + "'}", "--at=" + time);
        }

        static Question at(String name, long revision) {
            return new Question(name, "pointInTime: {%s, revision: " + revision + "}", "--at-revision=" + revision);
        }

        static Question before(String name, Instant time) {
            return new Question(name, "latest: {%s, before: '" + time + "'}", "--before=" + time);
        }

        static Question named(String name, Path object) {
            return new Question(name, List.of(), "object: {%s}", Optional.of(object));
        }

        Question withoutOperator() {
            return new Question(name, flags, "", object);
        }
    }

    /** A cell of the table, and the warnings or the message behind it. */
    record Answer(String cell, String detail) {
        static Answer of(String state, List<String> warnings) {
            return new Answer(state + (warnings.isEmpty() ? "" : "!"), String.join("; ", warnings));
        }

        @Override
        public String toString() {
            return "\n" + cell + " " + detail;
        }
    }

    EntryPoints(Operator operator, String namespace, Path work) throws IOException {
        this.operator = operator;
        volume = Files.createDirectory(work.resolve("volume"));
        stores = volume.resolve(namespace);
        server = operator.serveVolume(
                volume, TestCa.create("ca").issue(work, "volume", TestCa.Validity.now()), "signed", "unsigned");
        String key = Serialization.asJson(Site.generateKeys(work));
        operator.secret("signing", Map.of("privateKey", Files.readString(work.resolve("sign.key"))));
        operator.destination(
                "signed",
                "pvc: {claimName: backups}, signing: {required: true, keySecret: {name: signing}, trustedKeys: [" + key
                        + "]}");
        operator.destination("unsigned", "pvc: {claimName: backups}");
        recovered = EtcdProcess.of(Site.VERSION).start();
    }

    Path newStore() {
        return stores.resolve(Site.newName());
    }

    /** Returns a row. A drill and the operator's lookup leave no keys, so their revision tells the state. */
    List<Answer> ask(Site site, Question question, LongFunction<String> stateAt) throws Exception {
        List<Object> flags = question.object().isPresent()
                ? List.of("--from", question.object().get().toUri())
                : List.of("--from", site.store().toUri(), site.trust(), question.flags());
        // Without a selector, snapshot build applies all changes.
        List<String> newest = question.equals(Question.latest()) ? List.of("--before=" + Instant.now()) : List.of();
        Path data = site.newPath();
        Path built = site.newPath();
        Path written = site.newPath();
        return List.of(
                answer(
                        site.rekindle("restore", flags, "--data-dir", data),
                        () -> stateIn(data.resolve("member/snap/db"))),
                answer(site.rekindle("snapshot", "build", flags, newest, built), () -> stateIn(built)),
                answer(
                        site.rekindle("node", "restore", flags, "--distribution=talos", "--write-to", written),
                        () -> stateIn(written.resolve("snapshot.db"))),
                drill(site, flags, stateAt),
                recover(site, flags),
                question.source().isEmpty() ? new Answer("-", "") : lookUp(site, question, stateAt));
    }

    private static Answer drill(Site site, List<Object> flags, LongFunction<String> stateAt) throws Exception {
        CommandResult run =
                site.rekindle("drill", flags, "--etcd", Site.VERSION.binaries().directory());
        JsonNode report = Site.json(run);
        return run.exit() != 0 && report.at("/steps/0/verdict").asText().equals("FAILED")
                ? new Answer("fails", report.at("/steps/0/message").asText())
                : answer(
                        run,
                        () -> stateAt.apply(Long.parseLong(
                                report.at("/identity/revision").asText().replace(",", ""))));
    }

    private synchronized Answer recover(Site site, List<Object> flags) throws Exception {
        recovered.api().delete(STATE);
        return answer(
                site.rekindle("recover", flags, "--endpoints", recovered.clientUrl(), "--apply", STATE),
                () -> recovered.api().get(STATE).orElseThrow().value().text());
    }

    private Answer lookUp(Site site, Question question, LongFunction<String> stateAt) {
        String place = "destination: {name: "
                + question.object()
                        .map(object -> operator.destinationName("unsigned") + "}, key: " + volume.relativize(object))
                        .orElse(operator.destinationName("signed") + "}, cluster: "
                                + site.store().getFileName());
        var answers = new ArrayList<Answer>();
        // It waits half a minute for a segment that may be on its way.
        Await.pollSlowly("the operator's choice", Duration.ofMinutes(2), () -> {
            try {
                ChosenSnapshot chosen = operator.choose(question.source().replace("%s", place));
                answers.add(Answer.of(stateAt.apply(chosen.snapshot().revision()), chosen.warnings()));
                return true;
            } catch (ProblemException e) {
                answers.add(new Answer(e.reason().toString(), e.userMessage()));
                return e.reason().meaning() != Reason.Meaning.PROGRESS;
            }
        });
        return answers.getLast();
    }

    private static Answer answer(CommandResult run, Callable<String> state) throws Exception {
        JsonNode json = Site.json(run);
        if (run.exit() != 0) {
            return new Answer(json.at("/error/reason").asText(), json.toString());
        }
        List<String> warnings = Stream.concat(
                        json.path("warnings").valueStream().map(JsonNode::asText),
                        json.path("plan")
                                .valueStream()
                                .map(JsonNode::asText)
                                .filter(line -> line.startsWith("WARNING")))
                // These are about the member that restore creates.
                .filter(warning -> !warning.contains("--initial-"))
                .toList();
        assertThat(warnings).as("%s", run).allMatch(run.err()::contains, "shown on stderr too");
        return Answer.of(state.call(), warnings);
    }

    private static String stateIn(Path database) throws IOException {
        try (SnapshotFile file = SnapshotFile.open(database)) {
            var row = file.list(STATE.getBytes(UTF_8)).stream().findFirst().orElseThrow();
            return UTF_8.decode(file.value(row).asByteBuffer()).toString();
        }
    }

    @Override
    public void close() {
        recovered.close();
        server.close();
    }
}
