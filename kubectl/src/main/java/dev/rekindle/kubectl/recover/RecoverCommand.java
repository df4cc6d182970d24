package dev.rekindle.kubectl.recover;

import com.google.protobuf.ByteString;
import dev.rekindle.common.text.ShellWord;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.terminal.Console;
import dev.rekindle.kubectl.terminal.Invocation;
import dev.rekindle.kubectl.terminal.Subcommand;
import dev.rekindle.node.controlplane.EncryptionConfig;
import dev.rekindle.recovery.Difference.State;
import dev.rekindle.recovery.PartialRecovery;
import dev.rekindle.recovery.PartialRecovery.Mode;
import dev.rekindle.recovery.RecoveryReport;
import dev.rekindle.recovery.objects.ApiTransport;
import dev.rekindle.recovery.objects.ObjectRecovery;
import dev.rekindle.recovery.objects.ObjectRequest;
import dev.rekindle.recovery.objects.ObjectSelection;
import dev.rekindle.recovery.objects.YamlExport;
import dev.rekindle.recovery.source.OpenedSnapshot;
import dev.rekindle.source.Caller;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import dev.rekindle.source.flags.RecoverFlags;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kubectl rekindle recover}. */
@Command(
        name = "recover",
        description = {
            "Bring a namespace or single objects back into the living cluster.",
            "It reads a backup of the control plane with your own credentials, shows the difference, and changes nothing without --apply. It never deletes. Run it again to continue.",
            "If the change log does not have the time of --at, the last recorded state or full backup before it is used, with a warning."
        },
        footer = {
            "%nExamples:",
            "  kubectl rekindle recover -n shop --recovery-file prod.recovery --at 14:00",
            "  kubectl rekindle recover -n shop --file backup.db --apply",
            "  kubectl rekindle recover deploy/web -n shop --file backup.db --write-to yaml"
        })
public final class RecoverCommand implements Subcommand {
    private static final String HELP = "kubectl rekindle recover --help";

    @Parameters(
            paramLabel = "TYPE[/NAME]",
            description = "Such as deployment/web or secrets,configmaps. Default: the whole namespace of -n.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--apply", description = "Create what is missing.")
    private boolean apply;

    @Option(names = "--replace", description = "Also overwrite what has changed since the backup.")
    private boolean replace;

    @Option(
            names = "--with-dependencies",
            description =
                    "Include what the objects need and is missing too, such as their namespace, CRD, Secrets and volumes.")
    private boolean withDependencies;

    @Option(names = "--details", description = "List every object and changed field, without the values of Secrets.")
    private boolean details;

    @Option(
            names = "--to-namespace",
            paramLabel = "NAME",
            description = "Put the objects into this namespace, beside the originals.")
    private @Nullable String toNamespace;

    @Option(names = "--write-to", paramLabel = "DIR", description = "Write YAML files instead of changing the cluster.")
    private @Nullable Path writeTo;

    @Mixin
    private RecoverFlags source = new RecoverFlags();

    @Option(
            names = "--encryption-config",
            paramLabel = "FILE",
            description = "The API server's EncryptionConfiguration, if the backup's files lack it.")
    private @Nullable Path encryptionConfig;

    @Option(
            names = "--etcd-prefix",
            paramLabel = "PREFIX",
            description = "The cluster's prefix, if the snapshot holds several.")
    private @Nullable String etcdPrefix;

    @Option(
            names = "--dry-run-namespace",
            paramLabel = "NAME",
            description =
                    "With --write-to: where the API server converts the objects of a deleted namespace. Default: default.")
    private String dryRunNamespace = "default";

    @Override
    public void run(Invocation invocation) throws InterruptedException {
        ObjectRequest request = request(invocation);
        try {
            recover(request, invocation);
        } catch (IOException | UncheckedIOException | CommandFailedException e) {
            ErrorReport report = ErrorReports.of(e);
            String values =
                    report.expected().isEmpty() ? "" : ": expected " + report.expected() + ", found " + report.found();
            throw new PluginException(
                    report.exitCode(),
                    report.reason(),
                    report.message() + values,
                    report.next().isEmpty() ? HELP : report.next());
        }
    }

    private ObjectRequest request(Invocation invocation) {
        if (names.isEmpty() && invocation.explicitNamespace().isEmpty()) {
            throw PluginException.usage("name a namespace with -n, or objects such as deployment/web", HELP);
        }
        if (writeTo != null && (apply || withDependencies)) {
            throw PluginException.usage(
                    "--write-to writes files of the named objects, so it takes neither --apply nor --with-dependencies",
                    HELP);
        }
        // An unset shell variable must not choose another namespace.
        if (!Stream.concat(invocation.explicitNamespace().stream(), Stream.ofNullable(toNamespace))
                .allMatch(name -> name.matches("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?"))) {
            throw PluginException.usage("a namespace has 1 to 63 lower-case letters, digits and '-'", HELP);
        }
        String namespace = invocation.cluster().namespace();
        // As in kubectl, "secret service" is one Secret. Read as two types, it would choose far more.
        boolean typeFirst = names.size() > 1 && names.stream().noneMatch(word -> word.contains("/"));
        List<String> words = (typeFirst
                        ? names.stream().skip(1).map(name -> names.getFirst() + "/" + name)
                        : names.stream())
                .flatMap(word -> Stream.of(word.contains("/") ? new String[] {word} : word.split(",", -1)))
                .toList();
        return new ObjectRequest(
                namespace,
                words,
                Objects.requireNonNullElse(toNamespace, namespace),
                withDependencies,
                Optional.ofNullable(etcdPrefix),
                invocation.console().withConnection("kubectl"));
    }

    private void recover(ObjectRequest request, Invocation invocation)
            throws IOException, CommandFailedException, InterruptedException {
        Console console = invocation.console();
        Cluster cluster = invocation.cluster();
        // A wrong file or login fails before the download.
        EncryptionConfig keys =
                encryptionConfig == null ? EncryptionConfig.none() : EncryptionConfig.read(encryptionConfig);
        cluster.get("/api");
        try (OpenedSnapshot snapshot = OpenedSnapshot.open(source, new PluginCaller(invocation))) {
            console.line("from: " + snapshot.description());
            console.line("into: "
                    + (writeTo == null
                            ? "context " + cluster.context() + ", namespace " + request.targetNamespace()
                            : writeTo)
                    + "\n");
            var selection = new ObjectSelection(
                    request,
                    snapshot.file(),
                    keys.and(snapshot.encryptionConfig()),
                    (method, path, accept, type, body) -> {
                        HttpResponse<byte[]> response = cluster.exchange(method, path, accept, type, body);
                        return new ApiTransport.Answer(response.code(), ByteString.copyFrom(response.body()));
                    });
            Consumer<String> warn = text -> console.progress("warning: " + text);
            selection.warnings().forEach(warn);
            PartialRecovery<?> run = PartialRecovery.compare(
                    writeTo == null
                            ? new ObjectRecovery(selection, warn)
                            : new YamlExport(selection, writeTo, dryRunNamespace),
                    replace ? Mode.REPLACE : Mode.ADD);
            var report = new RecoveryReport(run, details);
            report.preview("TYPE").forEach(console::line);
            if (!replace && run.count(State.CHANGED) > 0) {
                console.line("\nWhat has changed is kept. "
                        + (details || writeTo != null ? "" : "--details shows it, and ") + "--replace overwrites it.");
            }
            try {
                if (apply || writeTo != null) {
                    write(run, report, console);
                } else {
                    suggest(run, request, snapshot, console);
                }
            } finally {
                if (console.isStructured()) {
                    var document = report.document(
                            snapshot.description(), snapshot.file().revision());
                    document.put("warnings", snapshot.warnings());
                    console.document(document);
                }
            }
        }
    }

    private static void write(PartialRecovery<?> run, RecoveryReport report, Console console)
            throws IOException, CommandFailedException, InterruptedException {
        try {
            run.apply();
        } finally {
            report.results().forEach(console::line);
        }
        run.requireComplete();
    }

    /** Names the snapshot exactly, because a newer one may exist by the next run. */
    private void suggest(PartialRecovery<?> run, ObjectRequest request, OpenedSnapshot snapshot, Console console) {
        console.line("\nThis is a preview. Nothing was changed.");
        boolean offers = run.count(State.OFFERED) > 0;
        if (offers || !run.planned().isEmpty()) {
            console.next("kubectl rekindle recover"
                    + names.stream().map(name -> " " + ShellWord.quote(name)).collect(Collectors.joining())
                    + flag("-n", request.namespace()) + " " + snapshot.options().strip()
                    + flag("--encryption-config", encryptionConfig) + flag("--etcd-prefix", etcdPrefix)
                    + flag("--to-namespace", toNamespace) + (offers || withDependencies ? " --with-dependencies" : "")
                    + (replace ? " --replace" : "") + " --apply");
        }
    }

    private static String flag(String name, @Nullable Object value) {
        return value == null ? "" : " " + name + " " + ShellWord.quote(value.toString());
    }

    private record PluginCaller(Invocation invocation) implements Caller {
        @Override
        public Map<String, String> environment() {
            return invocation.environment();
        }

        @Override
        public void note(String text) {
            invocation.console().progress(text);
        }
    }
}
