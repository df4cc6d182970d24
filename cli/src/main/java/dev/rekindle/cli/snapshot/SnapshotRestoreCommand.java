package dev.rekindle.cli.snapshot;

import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.snapshot.TrailerPolicy;
import dev.rekindle.source.KeyFiles;
import dev.rekindle.source.Place;
import dev.rekindle.source.Source;
import dev.rekindle.source.Stores;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.flags.IncrementFlags;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code rekindle snapshot restore}.
 *
 * <p>Each run gets a new token, so repeating the command fails on the existing data, as with etcdutl. Reporting success
 * would be misleading, because etcd may have written to it for weeks. {@code --restore-id} makes the command
 * idempotent.
 */
@Command(
        name = "restore",
        header = "Restores a member's data directory from a snapshot.",
        description = {
            "Flags and defaults match etcdutl. The snapshot is verified while it is read."
                    + " The data appears in the data directory atomically, after it is fully verified and synced."
                    + " If a run is interrupted, the next run recovers from it.",
            "",
            "For a multi-member cluster, run it once per member with the same snapshot, --initial-cluster and"
                    + " --initial-cluster-token. Use a new token for every restore, so that surviving members of the old cluster cannot"
                    + " talk to the new one."
        },
        footer = {
            "  rekindle snapshot restore backup.db --data-dir restored.etcd",
            "  rekindle snapshot restore backup.db --data-dir m1.etcd --name m1 \\",
            "      --initial-cluster m1=http://10.0.0.1:2380,m2=http://10.0.0.2:2380 \\",
            "      --initial-advertise-peer-urls http://10.0.0.1:2380 --initial-cluster-token after-the-fire",
            "  rekindle snapshot restore backup.db --data-dir bumped.etcd \\",
            "      --bump-revision 1000000000 --mark-compacted",
            "  rekindle snapshot restore http://backups.example/backup.db --data-dir fetched.etcd \\",
            "      --existing-data archive"
        })
final class SnapshotRestoreCommand implements Subcommand {
    @Parameters(
            paramLabel = "FILE|URL",
            description = "The snapshot: a file, - for stdin, or an http or https URL, such as a presigned one.")
    private String source = "";

    @Mixin
    private final RestoreFlags flags = new RestoreFlags();

    @Option(
            names = "--skip-hash-check",
            description =
                    "Accept a file whose SHA-256 is missing or wrong, such as a copied db file. Its structure is still verified.")
    private boolean skipHashCheck;

    @Option(
            names = "--manifest",
            paramLabel = "FILE",
            description = "The manifest that the snapshot must match (default: the one next to the file, if any).")
    private @Nullable Path manifest;

    @Mixin
    private final ProxyOption proxy = new ProxyOption();

    @Mixin
    private final IncrementFlags increments = new IncrementFlags();

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        if (StoreUrl.isStoreUrl(source)) {
            throw ErrorReport.usage(
                            "this command accepts a file or an http or https URL, not a store URL",
                            "use rekindle restore --from for a backup in a store, with the same flags")
                    .asException();
        }
        if (increments.choice().replayed()) {
            if (manifest != null || skipHashCheck) {
                throw ErrorReport.usage(
                                "--replay-increments cannot be combined with --manifest or --skip-hash-check",
                                "omit them")
                        .asException();
            }
            try (var druid = new Source(Place.parse(source, KeyFiles.NONE), console)) {
                flags.restore(console, druid.select(Selector.LATEST, Set.of(), increments.choice(), true));
            }
            return;
        }
        SnapshotSource from = RestoreSource.of(source, proxy, console);
        boolean isFile = !Stores.isHttp(source) && !Pipes.isInput(Path.of(source));
        if (isFile ? Source.isEncrypted(Path.of(source)) : from.describe().endsWith(".enc")) {
            throw LocalSnapshot.encrypted(from.describe());
        }
        if (isFile) {
            Path file = Path.of(source);
            LocalSnapshot.requireNoDirectory(file, "rekindle restore --latest");
            increments.choice().requireNone(file);
        }
        Optional<LocalManifest> choice =
                isFile ? LocalManifest.of(Path.of(source), manifest) : LocalManifest.named(manifest);
        try {
            flags.restore(
                    console,
                    from,
                    choice.map(LocalManifest::manifest),
                    skipHashCheck ? TrailerPolicy.IGNORED : TrailerPolicy.REQUIRED);
        } catch (CommandFailedException e) {
            throw choice.map(used -> used.explain(e)).orElse(e);
        }
    }
}
