package dev.rekindle.architecture.stores;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIllegalArgumentException;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.rekindle.api.destination.EtcdBackupDestinationSpec;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.cli.Rekindle;
import dev.rekindle.cli.terminal.Streams;
import dev.rekindle.cli.terminal.Streams.Screen;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.localize.RestoreLocalize;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.encoding.TicketValues;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Takes every option of every store through a backup and every way of restoring, because backups connect with an SDK
 * and restores with a ticket. A new option needs a row in {@link StoreTable}.
 */
@ApiServer
@Isolated("sets system properties")
class StoreOptionsIT {
    private static final String KEY = "/options/restored";

    /** Whether every row with an option passed, by option and way. */
    private static final SortedMap<String, Map<Way, Boolean>> RESULTS = new TreeMap<>();

    private static Path work;
    private static EtcdProcess etcd;
    private static Operator operator;
    private static StoreTable table;
    private static List<StoreRow> rows;

    private enum Way {
        BACKUP,
        COMMAND_LINE,
        INIT_CONTAINER,
        TRIAL_POD
    }

    @BeforeAll
    static void start(KubernetesApi api, TestNamespace namespace, @TempDir Path directory) throws Exception {
        work = directory;
        etcd = EtcdProcess.of(EtcdVersion.V3_6).start();
        etcd.api().put(KEY, "value");
        operator = new Operator(api.client(), namespace.name(), work);
        table = new StoreTable(work, operator);
        rows = table.start();
    }

    @AfterAll
    static void stop() throws Exception {
        System.out.println(
                "| option | backup | rekindle restore | init container | trial pod |\n|---|---|---|---|---|");
        RESULTS.forEach((option, ways) -> System.out.println(Stream.of(Way.values())
                .map(way -> !ways.containsKey(way) ? "-" : ways.get(way) ? "ok" : "FAILED")
                .collect(Collectors.joining(" | ", "| " + option + " | ", " |"))));
        table.stop();
        operator.close();
        etcd.close();
    }

    @Test
    void everyUrlParameterHasARow() {
        assertThat(rows.stream().flatMap(StoreRow::parameters).distinct())
                .containsExactlyInAnyOrderElementsOf(Stream.of(StoreUrl.Scheme.values())
                        .flatMap(StoreOptionsIT::parameters)
                        .toList());
    }

    @Test
    void everyDestinationFieldHasARow() {
        assertThat(rows.stream().flatMap(StoreRow::fields).distinct())
                .containsExactlyInAnyOrderElementsOf(Stream.of(EtcdBackupDestinationSpec.class.getRecordComponents())
                        .filter(store -> store.getType().getSimpleName().endsWith("Destination"))
                        .flatMap(StoreOptionsIT::fields)
                        .toList());
    }

    @TestFactory
    Stream<DynamicTest> restoresWhatAUrlBacksUp() {
        return rows.stream()
                .filter(row -> row.url().isPresent())
                .map(row -> dynamicTest(row.name(), () -> {
                    String url = row.url().orElseThrow();
                    var attempts = new Attempts(row, row.parameters().toList());
                    attempts.backUp(() -> rekindle("backup", "--endpoints", etcd.clientUrl(), "--to", url));
                    attempts.run(Way.COMMAND_LINE, () -> {
                        Path data = newDirectory().resolve("data");
                        rekindle("restore", "--latest", url, "--data-dir", data.toString());
                        assertRestored(data);
                    });
                    attempts.runPods(() -> ticket(url));
                }));
    }

    @TestFactory
    Stream<DynamicTest> restoresWhatADestinationBacksUp() {
        return rows.stream()
                .filter(row -> row.destination().isPresent())
                .map(row -> dynamicTest(row.name(), () -> {
                    var restore = new ArrayList<EtcdRestore>();
                    var attempts = new Attempts(row, row.fields().toList());
                    attempts.backUp(() -> restore.add(operator.backUp(row, etcd)));
                    attempts.runPods(() -> {
                        Map<String, String> ticket = operator.ticket(restore.getFirst());
                        // Released init containers reject any other file.
                        assertThat(ticket.keySet())
                                .allMatch(name ->
                                        name.matches("url|header\\..+|ca|size|sha256|revision|hash-kv|cluster-id"
                                                + "|compact-revision|existing-data|bump-revision|cluster-token"));
                        return ticket;
                    });
                }));
    }

    @Test
    void initContainerLogsInToAProxyWithOnlyJavaBase() throws Exception {
        String url = rows.stream()
                .filter(row -> row.name().equals("s3 with TLS behind a proxy with a login"))
                .findFirst()
                .flatMap(StoreRow::url)
                .orElseThrow()
                .replace("/?", "-process/?");
        rekindle("backup", "--endpoints", etcd.clientUrl(), "--to", url);
        Path data = newDirectory().resolve("data");

        Command.java()
                .with(List.of(
                        "--limit-modules=java.base", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED"))
                .with(List.of(
                        "-cp",
                        home(RestoreLocalize.class)
                                + File.pathSeparator
                                + home(ExitCode.class)
                                + File.pathSeparator
                                + home(SnapshotReport.class)))
                .with(List.of(RestoreLocalize.class.getName()))
                .with(memberArguments(mount(ticket(url)), data))
                .run()
                .orFail();

        assertRestored(data);
    }

    @FunctionalInterface
    private interface TicketSupplier {
        Map<String, String> get() throws Exception;
    }

    /** Runs the ways of one row, and records their results for its options. */
    private static final class Attempts {
        private final StoreRow row;
        private final List<String> options;
        private final List<Throwable> failures = new ArrayList<>();

        Attempts(StoreRow row, List<String> options) {
            this.row = row;
            this.options = options;
        }

        void backUp(Executable backup) {
            table.takeRequests();
            run(Way.BACKUP, () -> {
                backup.execute();
                String requests = table.takeRequests();
                assertThat(row.sent()).allMatch(requests::contains, "sent");
                assertThat(row.notSent()).noneMatch(requests::contains);
            });
        }

        /** Runs the last two ways, and then reports the failures of all. */
        void runPods(TicketSupplier ticket) {
            Path directory = work.resolve(
                    "ticket-" + options.hashCode() + "-" + row.name().hashCode());
            run(Way.INIT_CONTAINER, () -> {
                Files.move(mount(ticket.get()), directory);
                Path data = newDirectory().resolve("data");
                localize(memberArguments(directory, data));
                assertRestored(data);
            });
            run(Way.TRIAL_POD, () -> localize(List.of("--role=Trial", "--ticket-dir=" + directory)));
            if (!failures.isEmpty()) {
                throw new AssertionError(row.name() + ": " + failures, failures.getFirst());
            }
        }

        void run(Way way, Executable attempt) {
            var before = (Properties) System.getProperties().clone();
            int earlier = failures.size();
            row.properties().forEach(System::setProperty);
            try {
                attempt.execute();
            } catch (Throwable e) {
                failures.add(new AssertionError(way + ": " + e, e));
            } finally {
                System.setProperties(before);
            }
            options.forEach(option -> RESULTS.computeIfAbsent(option, _ -> new EnumMap<>(Way.class))
                    .merge(way, failures.size() == earlier, Boolean::logicalAnd));
        }
    }

    /** Asks the product for a scheme's parameters, which it lists when it rejects one. */
    private static Stream<String> parameters(StoreUrl.Scheme scheme) {
        String name = StoreRow.scheme(scheme);
        String url = switch (scheme) {
            case S3 -> name + "bucket/?endpoint=http://127.0.0.1:1&region=any&";
            case GS -> name + "bucket/?endpoint=http://127.0.0.1:1&anonymous=true&";
            case FILE -> work.toUri() + "?";
        };
        String message = String.valueOf(catchIllegalArgumentException(() -> StoreUrl.parse(url + "unknown=1")
                        .openDirectory(Map.of())
                        .close())
                .getMessage());
        assertThat(message).startsWith("unknown parameter 'unknown'");
        return Stream.concat(
                Stream.of(name),
                Stream.of(message.split("valid parameters: "))
                        .skip(1)
                        .flatMap(list -> Stream.of(list.split(", ")))
                        .map(parameter -> name + parameter));
    }

    private static Stream<String> fields(RecordComponent field) {
        return field.getType().isRecord()
                ? Stream.of(field.getType().getRecordComponents())
                        .flatMap(StoreOptionsIT::fields)
                        .map(inner -> field.getName() + "." + inner)
                : Stream.of(field.getName());
    }

    private static Map<String, String> ticket(String url) throws IOException {
        try (ObjectStore store = StoreUrl.parse(url).openDirectory(Map.of())) {
            StoredObject object = store.list(ObjectPrefix.ROOT).objects().stream()
                    .filter(found -> BackupKeys.isSnapshot(found.key()))
                    .findFirst()
                    .orElseThrow();
            return TicketValues.of(store.ticket(object.key(), object.version(), Duration.ofMinutes(10)))
                    .files();
        }
    }

    private static Path mount(Map<String, String> ticket) throws IOException {
        Path directory = newDirectory();
        for (Map.Entry<String, String> file : ticket.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
        return directory;
    }

    private static List<String> memberArguments(Path ticket, Path data) {
        return List.of(
                "--token=options",
                "--role=Seed",
                "--ticket-dir=" + ticket,
                "--",
                "etcd",
                "--name=default",
                "--data-dir=" + data,
                "--initial-advertise-peer-urls=http://localhost:2380");
    }

    private static void rekindle(String... arguments) {
        var out = new ByteArrayOutputStream();
        int status = Rekindle.run(
                List.of(arguments),
                new Streams(InputStream.nullInputStream(), out, out, Screen.PLAIN, Map.of(), _ -> Optional.empty()));
        assertSucceeded(status, out);
    }

    /** Calls what {@code main} calls before it ends the process. */
    private static void localize(List<String> arguments) throws ReflectiveOperationException {
        Constructor<RestoreLocalize> create =
                RestoreLocalize.class.getDeclaredConstructor(List.class, Map.class, PrintStream.class);
        Method run = RestoreLocalize.class.getDeclaredMethod("run");
        create.setAccessible(true);
        run.setAccessible(true);
        var out = new ByteArrayOutputStream();
        assertSucceeded(
                (int) run.invoke(create.newInstance(arguments, Map.of(), new PrintStream(out, true, UTF_8))), out);
    }

    private static void assertSucceeded(int status, ByteArrayOutputStream out) {
        assertThat(status).as(out.toString(UTF_8)).isZero();
        assertThat(out.toString(UTF_8)).doesNotContain("canary");
    }

    private static void assertRestored(Path data) throws IOException {
        assertThat(Files.readAllBytes(data.resolve("member/snap/db"))).containsSequence(KEY.getBytes(UTF_8));
    }

    private static Path newDirectory() throws IOException {
        return Files.createTempDirectory(work, "run");
    }

    private static Path home(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    }
}
