package dev.rekindle.cli.store;

import dev.rekindle.cli.snapshot.RestoreFlags;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.cli.terminal.Subcommand;
import dev.rekindle.cli.terminal.Subcommand.InterruptBehavior;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.source.TlsPreloader;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.manifest.ManifestJson;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.source.Place;
import dev.rekindle.source.SelectedSnapshot;
import dev.rekindle.source.Source;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.flags.OtherToolFlags;
import dev.rekindle.source.flags.PlaceFlags;
import dev.rekindle.source.flags.PointFlags;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rekindle restore}. */
@Command(
        name = "restore",
        header = "Restores a member's data directory from a backup in a store.",
        description = {
            "From a directory, the newest verified backup is restored. If it may be of an emptied etcd, another etcd or an undone restore, the command refuses and names the choices.",
            "",
            "One version of the object is downloaded with parallel range requests into a staging area in the data directory,"
                    + " and verified against the manifest in the same pass. Nothing is spooled, and the data becomes visible only after it is fully"
                    + " verified. As in the init container, the download uses a ticket that is valid for this object only.",
            "",
            "With --at or --at-revision, a snapshot is first built in that staging area, from a backup and the changes that keep --continuous has recorded. All members need the same revision: the first restore prints the options for the others."
        },
        footer = {
            "  rekindle restore --from s3://backups/prod/nightly-20261126T020000Z.db --data-dir restored.etcd",
            "  rekindle restore --latest gs://backups/prod/ --data-dir restored.etcd",
            "  rekindle restore --from s3://backups/live/ --at end --data-dir restored.etcd",
            "  rekindle restore --from s3://k3s/etcd-snapshot-node-1-1796000000.zip --without-manifest \\",
            "      --data-dir restored.etcd",
            "  rekindle restore --latest gs://backups/prod/ --verify-key backup.pub --data-dir m1.etcd \\",
            "      --name m1 --initial-cluster m1=http://10.0.0.1:2380 \\",
            "      --initial-advertise-peer-urls http://10.0.0.1:2380"
        })
final class RestoreCommand implements Subcommand {
    @Mixin
    private final PlaceFlags from = new PlaceFlags();

    @Option(names = "--latest", paramLabel = "URL", description = "The same as --from with a directory.")
    private Optional<String> latest = Optional.empty();

    @Mixin
    private final PointFlags at = new PointFlags();

    @Mixin
    private final OtherToolFlags others = new OtherToolFlags();

    @Mixin
    private final RestoreFlags flags = new RestoreFlags();

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        Place place = from.place("--latest", latest);
        if (place.isStored()) {
            preload(place.url());
        }
        Selector selector = at.selector(console);
        try (var source = new Source(latest.isPresent() ? place.asDirectory() : place, console)) {
            if (selector instanceof Selector.At && source.place().isDirectory()) {
                // Selects late, so that a repeated --restore-id succeeds after its time has left the window.
                flags.buildAndRestore(
                        console, file -> select(source, selector, console).build(file));
            } else {
                flags.restore(console, select(source, selector, console));
            }
        }
    }

    private SelectedSnapshot select(Source source, Selector selector, Console console)
            throws IOException, CommandFailedException, RestoreException {
        SelectedSnapshot snapshot = others.select(source, selector);
        console.note("restoring " + snapshot.describe()
                + (snapshot.chosen().isEmpty() ? ", which has no manifest: only its integrity is verified" : ""));
        if (snapshot.chosen().filter(chosen -> chosen.backup().rewritten()).isPresent()) {
            console.note(
                    "note: this object was copied or rewritten since the backup; the restore checks it against the manifest");
        }
        return snapshot;
    }

    /** Uses another core while this thread starts the store's client. */
    private static void preload(StoreUrl url) {
        if (url.scheme() != StoreUrl.Scheme.FILE) {
            TlsPreloader.startAlgorithms();
            Thread.ofPlatform().name("manifest-reader").daemon().start(ManifestJson::preloadReader);
        }
    }
}
