package dev.rekindle.cli.store;

import dev.rekindle.cli.snapshot.PointOptions;
import dev.rekindle.cli.snapshot.RestoreFlags;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.localize.source.TlsPreloader;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.manifest.ManifestVerifier;
import dev.rekindle.snapshot.TrailerPolicy;
import dev.rekindle.source.BackupFinder;
import dev.rekindle.source.Replay;
import dev.rekindle.source.TicketSource;
import dev.rekindle.source.TypedPoint;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rekindle restore}. */
@Command(
        name = "restore",
        header = "Restores a member's data directory from a backup in a store.",
        description = {
            "One version of the object is downloaded with parallel range requests into a staging area in the data directory,"
                    + " and verified against the manifest in the same pass. Nothing is spooled, and the data becomes visible only after it is fully"
                    + " verified. As in the init container, the download uses a ticket that is valid for this object only.",
            "",
            "With --at or --at-revision, a snapshot is first built in that staging area, from a backup and the changes that keep --continuous has recorded. All members need the same revision: the first restore prints the options for the others."
        },
        footer = {
            "  rekindle restore --from s3://backups/prod/nightly-20261126T020000Z.db --data-dir restored.etcd",
            "  rekindle restore --latest gs://backups/prod/ --data-dir restored.etcd",
            "  rekindle restore --latest s3://backups/live/ --at end --data-dir restored.etcd",
            "  rekindle restore --from s3://k3s/etcd-snapshot-node-1-1796000000.zip --without-manifest \\",
            "      --data-dir restored.etcd",
            "  rekindle restore --latest gs://backups/prod/ --verify-key backup.pub --data-dir m1.etcd \\",
            "      --name m1 --initial-cluster m1=http://10.0.0.1:2380 \\",
            "      --initial-advertise-peer-urls http://10.0.0.1:2380"
        })
final class RestoreCommand implements Subcommand {
    @Option(names = "--from", paramLabel = "URL", description = "URL of the backup object.")
    private @Nullable String from;

    @Option(
            names = "--latest",
            paramLabel = "URL",
            description = "Restore the newest verified backup in this directory.")
    private @Nullable String latest;

    @Mixin
    private final PointOptions at = new PointOptions();

    @Mixin
    private final TrustOptions trust = new TrustOptions();

    @Mixin
    private final DecryptKeyOptions keys = new DecryptKeyOptions();

    @Mixin
    private final OtherToolOptions others = new OtherToolOptions();

    @Mixin
    private final RestoreFlags flags = new RestoreFlags();

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        StoreUrl url = url();
        preload(url);
        Optional<RestorePoint> point = at.parse(console).map(TypedPoint::toPoint);
        Optional<Replay> increments =
                others.increments().replay(Objects.requireNonNullElse(from, ""), point, trust.given(), console);
        if (increments.isPresent()) {
            flags.restore(console, increments.get());
            return;
        }
        if (point.isPresent()) {
            if (latest == null) {
                throw ErrorReport.usage(
                                "a point in time selects its own backup",
                                "pass the directory with --latest, or add --replay-increments for etcd-druid")
                        .asException();
            }
            flags.restore(console, Replay.ofLog(url, trust.and(keys), point.get(), console));
            return;
        }
        Optional<SnapshotSource> other = others.find(url, trust, console);
        if (other.isPresent()) {
            console.note("restoring " + url + ", which has no manifest: only its integrity is verified");
            flags.restore(console, other.get(), Expectations.NONE, TrailerPolicy.REQUIRED);
            return;
        }
        try (BackupFinder.OpenBackup found = find(url, console)) {
            console.note("restoring " + found.store().location() + found.key() + ", taken "
                    + found.entry().time() + " at revision "
                    + found.manifest().snapshot().revision());
            if (found.hasLog()) {
                console.note(BackupFinder.LOG_NOTE);
            }
            if (found.entry().isWithoutQuorum()) {
                console.note("note: it was saved without a quorum, so other members may have had newer data");
            }
            if (found.entry().rewritten()) {
                console.note(
                        "note: this object was copied or rewritten since the backup; the restore checks it against the manifest");
            }
            flags.restore(
                    console,
                    TicketSource.of(found, url, keys.dataKey(found.manifest()), console),
                    TicketSource.expectations(found.manifest()),
                    TrailerPolicy.REQUIRED);
        }
    }

    /** Uses another core while this thread starts the store's client. */
    private static void preload(StoreUrl url) {
        if (url.scheme() != StoreUrl.Scheme.FILE) {
            TlsPreloader.startAlgorithms();
            Thread.ofPlatform().name("manifest-reader").daemon().start(ManifestJson::preloadReader);
        }
    }

    private BackupFinder.OpenBackup find(StoreUrl url, Console console) throws CommandFailedException, IOException {
        Optional<ManifestVerifier> verifier = trust.verifier();
        return latest == null ? BackupFinder.find(url, verifier, console) : BackupFinder.newest(url, verifier, console);
    }

    private StoreUrl url() throws CommandFailedException {
        if (latest != null && from == null) {
            return StoreArgument.parse(latest);
        }
        if (from != null && latest == null) {
            StoreUrl url = StoreArgument.parse(from);
            if (!url.isDirectory()) {
                return url;
            }
            throw ErrorReport.usage(url + " is a directory", "specify the object, or use --latest " + url)
                    .asException();
        }
        throw ErrorReport.usage("pass either --from or --latest", "see rekindle restore --help")
                .asException();
    }
}
