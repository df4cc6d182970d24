package dev.rekindle.source;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.text.ByteSize;
import dev.rekindle.common.text.TimeParser;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.localize.source.SnapshotSource;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.encoding.DataKey;
import dev.rekindle.repository.encoding.TicketValues;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.ReplayPlan;
import dev.rekindle.repository.manifest.Salvaged;
import dev.rekindle.repository.replay.ReplayResult;
import dev.rekindle.repository.replay.SnapshotBuilder;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.repository.select.RefusalException;
import dev.rekindle.repository.select.Rule;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.repository.verify.DeepScan;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A backup with a manifest, and the recorded changes that are applied to it, if any. */
final class SelectedBackup implements SelectedSnapshot {
    private final Source source;
    private final StoreUrl root;
    private final Selector selector;
    private final Set<Rule> rules;
    private Chosen chosen;

    SelectedBackup(Source source, Selector selector, Set<Rule> rules, Chosen chosen) throws CommandFailedException {
        this.source = source;
        this.root = source.root();
        this.selector = selector;
        this.rules = rules;
        this.chosen = chosen;
        warnExcept(List.of());
        chosen.backup()
                .salvage()
                .filter(salvaged -> salvaged.warning().isEmpty())
                .ifPresent(salvaged -> source.caller().note(salvaged.notice()));
    }

    private void warnExcept(List<String> shown) {
        warnings().stream()
                .filter(each -> !shown.contains(each))
                .forEach(each -> source.caller().note("warning: " + each));
    }

    @Override
    public Optional<Chosen> chosen() {
        return Optional.of(chosen);
    }

    @Override
    public List<String> warnings() {
        var all = new ArrayList<>(chosen.warnings());
        chosen.newerChanges().ifPresent(newer -> all.add(newer + "; to get those too, use --at end or --at TIME"));
        if (chosen.backup().isWithoutQuorum()) {
            all.add("it was saved without a quorum, so other members may have had newer data");
        }
        chosen.backup().salvage().flatMap(Salvaged::warning).ifPresent(all::add);
        return all;
    }

    private StoreUrl url() {
        return root.resolve(chosen.backup().key().value());
    }

    @Override
    public String describe() {
        ZoneId zone = ZoneId.systemDefault();
        return chosen.replay().isPresent()
                ? "revision " + chosen.revision() + ", the state at " + TimeParser.echo(chosen.time(), zone) + ", from "
                        + url() + " and the changes after it"
                : url() + ", revision " + chosen.revision() + ", taken "
                        + TimeParser.echo(chosen.time().truncatedTo(ChronoUnit.SECONDS), zone);
    }

    @Override
    public String flags() throws CommandFailedException {
        return chosen.replay().isPresent()
                ? source.flags(
                        chosen.backup().directory(),
                        chosen.revision(),
                        chosen.replay().get().timeline())
                : "--from " + source.argument(chosen.backup().key().value());
    }

    @Override
    public Optional<SnapshotSource> stream() throws IOException, CommandFailedException {
        return chosen.replay().isPresent()
                ? Optional.empty()
                : Optional.of(TicketSource.source(
                        source.store(),
                        object(),
                        root,
                        TicketValues.of(chosen.manifest(), dataKey()),
                        source.caller()));
    }

    private StoredObject object() {
        return chosen.backup().object().orElseThrow();
    }

    private Optional<DataKey> dataKey() throws IOException {
        return source.place().keys().dataKey(chosen.manifest());
    }

    @Override
    public Expectations expectations() throws CommandFailedException {
        return chosen.replay().isPresent() ? Expectations.NONE : TicketSource.expectations(chosen.manifest());
    }

    @Override
    public SnapshotFile open(ScratchSpace scratch)
            throws IOException, CommandFailedException, RestoreException, InterruptedException {
        Optional<SnapshotSource> stream = stream();
        if (stream.isEmpty()) {
            source.caller().note("building revision " + chosen.revision());
            return scratch.build(this);
        }
        long size = chosen.manifest().plain().size();
        source.caller().note("verifying " + url() + " (" + ByteSize.of(size) + ")");
        boolean plain = root.scheme() == StoreUrl.Scheme.FILE
                && chosen.manifest().encoding().isEmpty();
        return scratch.read(
                stream.get(), plain ? Optional.of(url().localPath()) : Optional.empty(), size, this::requireMatch);
    }

    @Override
    public BuiltSnapshot build(Path file) throws IOException, CommandFailedException {
        ReplayResult result = chosen.replay().isPresent() ? replayAroundDamage(file) : download(file);
        String options = chosen.replay()
                .map(plan -> Source.pointFlags(plan.revision(), plan.timeline()))
                .orElse(flags());
        return new BuiltSnapshot(result, chosen.replay(), options, warnings());
    }

    private ReplayResult replayAroundDamage(Path file) throws IOException, CommandFailedException {
        try {
            return source.repository().read(selector, rules, next -> {
                List<String> shown = warnings();
                chosen = next;
                warnExcept(shown);
                try {
                    return next.replay().isPresent() ? replay(next.replay().get(), file) : download(file);
                } catch (CommandFailedException e) {
                    throw new IOException(e);
                }
            });
        } catch (RefusalException e) {
            throw source.refusal(e, selector).asException();
        } catch (IOException e) {
            if (e.getCause() instanceof CommandFailedException carried) {
                throw carried;
            }
            throw e;
        }
    }

    private ReplayResult replay(ReplayPlan plan, Path file) throws IOException, CommandFailedException {
        ChangeLog log = source.repository()
                .index(BackupKeys.directoryOf(plan.base().key()))
                .log();
        Replay.requireRoom(file, SnapshotBuilder.scratchBytes(log, plan));
        return SnapshotBuilder.build(log, plan, file.toAbsolutePath().resolveSibling(""), file);
    }

    private ReplayResult download(Path file) throws IOException, CommandFailedException {
        Optional<DataKey> key = dataKey();
        Replay.requireRoom(file, chosen.manifest().plain().size());
        try (FileChannel copy = ScratchSpace.createPrivate(file)) {
            SnapshotReport report = DeepScan.of(source.store(), object(), chosen.manifest(), key, bytes -> {
                while (bytes.hasRemaining()) {
                    int _ = copy.write(bytes);
                }
            });
            requireMatch(report);
            return ReplayResult.unchanged(chosen.revision(), chosen.highestRevision(), report);
        } catch (SnapshotCorruptException e) {
            throw ErrorReports.ofSnapshot(url().toString(), e).asException();
        }
    }

    private void requireMatch(SnapshotReport report) throws CommandFailedException {
        List<String> differences =
                chosen.manifest().verify(report).stream().map(Object::toString).toList();
        if (!differences.isEmpty()) {
            String message = url() + " does not match its manifest: " + String.join("; ", differences);
            throw new ErrorReport(ExitCode.SNAPSHOT, "BackupNotSound", message, "", "", "use another backup")
                    .asException();
        }
    }
}
