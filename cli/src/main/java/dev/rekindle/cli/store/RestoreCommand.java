package dev.rekindle.cli.store;

import dev.rekindle.cli.snapshot.RestoreFlags;
import dev.rekindle.cli.snapshot.RollForwardFlags;
import dev.rekindle.cli.snapshot.RollForwardSource;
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
import dev.rekindle.source.TypedPoint;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.flags.OtherToolFlags;
import dev.rekindle.source.flags.PlaceFlags;
import dev.rekindle.source.flags.PointFlags;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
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
    private final RollForwardFlags own = new RollForwardFlags();

    @Mixin
    private final OtherToolFlags others = new OtherToolFlags();

    @Mixin
    private final RestoreFlags flags = new RestoreFlags();

    private Optional<SelectedSnapshot> selected = Optional.empty();

    @Override
    public InterruptBehavior interruptBehavior() {
        return InterruptBehavior.CLEAN_UP;
    }

    @Override
    public void run(Console console) throws Exception {
        if (own.isGiven() || own.allowsUnconfirmed()) {
            rollForward(console);
            return;
        }
        Place place = from.place("--latest", latest);
        if (place.isStored()) {
            preload(place.url());
        }
        Selector selector = at.selector(console);
        try (var source = new Source(latest.isPresent() ? place.asDirectory() : place, console)) {
            if (selector instanceof Selector.At && source.place().isDirectory()) {
                // Selects late, so that a repeated --restore-id succeeds after its time has left the window.
                flags.buildAndRestore(console, () -> select(source, selector, console));
            } else {
                flags.restore(console, select(source, selector, console));
            }
        }
    }

    private void rollForward(Console console) throws Exception {
        Optional<TypedPoint> point = at.point(console);
        own.check(point, at.before());
        if (others.increments().replayed()) {
            throw ErrorReport.usage("--roll-forward and --replay-increments are mutually exclusive", "pass one of them")
                    .asException();
        }
        OptionalLong revision =
                point.flatMap(TypedPoint::revision).map(OptionalLong::of).orElse(OptionalLong.empty());
        if (from.from().or(() -> latest).isEmpty() && from.keys().recoveryFile().isEmpty()) {
            flags.rollForward(console, new RollForwardSource(Optional.empty(), "", revision, own.allowsUnconfirmed()));
            return;
        }
        Place named = from.place("--latest", latest);
        Place place = latest.isPresent() ? named.asDirectory() : named;
        try (var source = new Source(place, console)) {
            String typed =
                    " --from " + place.argument(place.toString()) + from.keys().asTyped();
            if (!place.isDirectory()
                    && place.isStored()
                    && place.keys().verifier().isPresent()) {
                // A salvage also takes a snapshot without a manifest, which nobody has signed.
                SelectedSnapshot _ = others.select(source, Selector.LATEST);
            }
            flags.rollForward(
                    console, new RollForwardSource(Optional.of(source), typed, revision, own.allowsUnconfirmed()));
        }
    }

    private SelectedSnapshot select(Source source, Selector selector, Console console)
            throws IOException, CommandFailedException, RestoreException {
        if (selected.isPresent()) {
            return selected.get();
        }
        SelectedSnapshot snapshot = others.select(source, selector);
        selected = Optional.of(snapshot);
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
