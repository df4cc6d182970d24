package dev.rekindle.drill;

import dev.rekindle.drill.check.DrillStep;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.objectstore.url.StoreUrl;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.RestorePoint;
import dev.rekindle.repository.log.TimeMark;
import dev.rekindle.repository.replay.ReplayResult;
import dev.rekindle.repository.select.Selector;
import dev.rekindle.source.Caller;
import dev.rekindle.source.KeyFiles;
import dev.rekindle.source.Place;
import dev.rekindle.source.Replay;
import dev.rekindle.source.Source;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Steps that record an accident and restore to the second before it. */
final class PointInTimeSteps implements Caller {
    private final DrillCluster etcd;
    private final Path snapshot;
    private final Map<String, String> environment;
    private Optional<Replay> replay = Optional.empty();

    PointInTimeSteps(DrillCluster etcd, Path dir, Map<String, String> environment) {
        this.etcd = etcd;
        this.snapshot = dir.resolve("point-in-time.db");
        this.environment = environment;
    }

    /** @param recording calls {@link #record} */
    List<DrillStep> steps(DrillStep.Action recording) {
        return List.of(
                new DrillStep("changes after a backup are recorded, and then every key is deleted", recording),
                new DrillStep("a snapshot of the second before the deletion is built from the change log", this::build),
                new DrillStep(
                        "etcd boots from it; every key is as in that second, and HashKV is equal",
                        () -> etcd.rollBack(snapshot)));
    }

    /** Records into a log, whose directory has this URL. */
    List<Fact> record(ChangeLog log, StoreUrl url, String toolVersion) throws Exception {
        try (var recorder = new DrillRecorder(
                log, ObjectEncoding.PLAIN, Optional.empty(), etcd.endpoint(), TemporaryEtcd.LONG_TIMEOUTS)) {
            recorder.takeBase(() -> DrillSnapshots.store(
                    etcd.endpoint(),
                    log.store(),
                    BackupKeys.named(log.directory(), "base", Instant.now()),
                    toolVersion));
            etcd.change();
            Instant second = recorder.awaitSecond();
            etcd.deleteAll();
            TimeMark _ = recorder.awaitMark(Instant.now());
            replay = Optional.of(file -> {
                try (var source = new Source(Place.of(url, KeyFiles.NONE), this)) {
                    return source.select(new Selector.At(new RestorePoint.AtTime(second)), Set.of())
                            .build(file);
                }
            });
            return List.of(new Fact("the second before", second.toString()));
        }
    }

    private List<Fact> build() throws Exception {
        ReplayResult result = replay.orElseThrow().build(snapshot).result();
        return List.of(
                new Fact("changes replayed", ReportNumbers.count(result.changes())),
                new Fact("revision", ReportNumbers.count(result.revision())));
    }

    @Override
    public Map<String, String> environment() {
        return environment;
    }

    @Override
    public void note(String text) {
        // The steps report their own facts.
    }
}
