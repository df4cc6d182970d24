package dev.rekindle.controller.restore.replay;

import static java.util.Objects.requireNonNull;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.drill.DrillResult;
import dev.rekindle.api.drill.DrillRun;
import dev.rekindle.api.drill.EtcdRestoreDrill;
import dev.rekindle.api.drill.EtcdRestoreDrillStatus.Pinned;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.ReplayReport;
import dev.rekindle.controller.backup.SuspectBackups;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.StatusWriter;
import dev.rekindle.controller.restore.replay.ReplayJobs.JobState;
import dev.rekindle.controller.restore.source.ChosenSnapshot.SnapshotReports;
import dev.rekindle.controller.restore.source.SourceRequest;
import dev.rekindle.controller.restore.state.DrillRunBuilder;
import dev.rekindle.controller.restore.state.EtcdRestoreDrillStatusBuilder;
import dev.rekindle.controller.restore.state.ReplayReportBuilder;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.catalogue.SuspectMark;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.replay.ReplayResult;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The main program of the Job of a restore or drill. It writes its result into the status, as a backup's Job does. */
public final class ReplayProcess {
    /** The container argument that selects this program. */
    public static final String ARGUMENT = "build-snapshot";

    /** The variable with the path of an empty directory. */
    public static final String SCRATCH = "REKINDLE_SCRATCH_DIRECTORY";

    private static final Logger LOG = LoggerFactory.getLogger(ReplayProcess.class);
    private static final String RESTORE = "REKINDLE_RESTORE";

    private final KubernetesClient client;
    private final RestoreStatusStore statuses;
    private final Destinations destinations;
    private final List<String> identity;
    private final Path scratch;

    /** Creates the process for the restore that the environment names. The caller closes the client. */
    public ReplayProcess(KubernetesClient client, Install install, Map<String, String> environment) {
        this.client = client;
        this.statuses = new RestoreStatusStore(client);
        this.destinations = new Destinations(client, install);
        this.identity = List.of(environment.getOrDefault(RESTORE, "").split("/", -1));
        this.scratch = Path.of(environment.getOrDefault(SCRATCH, ""));
        if (identity.size() != 3 || !scratch.isAbsolute()) {
            throw new IllegalArgumentException(
                    RESTORE + " or " + SCRATCH + " is not set; the controller sets them for the Job of an EtcdRestore");
        }
    }

    static Map<String, String> environment(SourceRequest request, String scratch) {
        return Map.of(RESTORE, String.join("/", request.namespace(), request.name(), request.uid()), SCRATCH, scratch);
    }

    /**
     * Builds and stores the snapshot if the restore still waits for it.
     *
     * @throws ProblemException if another pod may succeed; other failures end the restore
     */
    public void run(String version) throws ProblemException {
        SourceRequest request = running().filter(SourceRequest::isBuilding).orElse(null);
        if (request == null) {
            return;
        }
        try (OpenDestination open = destinations.openToWrite(ReplayJobs.destination(request), identity.getFirst())) {
            var snapshots = new BuiltSnapshots(request, open);
            BuiltSnapshots.Built built = snapshots.build(scratch, new Manifest.Tool("rekindle", version));
            String base = requireNonNull(request.object()).key();
            if (request.owner() instanceof EtcdRestoreDrill && !built.base().equals(base)) {
                markIfDamaged(open, new ObjectKey(base));
            }
            report(request, built);
            if (running().isEmpty()) {
                // The controller may have cleaned up already.
                snapshots.deleteAll();
            }
        } catch (ProblemException | IOException e) {
            ProblemException problem = Problems.of(e, Reason.OBJECT_NOT_FOUND);
            if (problem.reason().meaning() != Reason.Meaning.FAILURE && problem.reason() != Reason.STORE_FULL) {
                throw problem;
            }
            JobState failed = JobState.failed(problem);
            update(
                    failed::applyTo,
                    drill -> drill.active(withStep(drill, DrillResult.FAILED, List.of())
                            .result(DrillResult.FAILED)
                            .reason(failed.reason().toString())
                            .message(StatusText.truncate(failed.message()))
                            .completionTime(Instant.now().truncatedTo(ChronoUnit.SECONDS))
                            .build()));
        }
    }

    /** The controller checks a backup only if its drill fails, and this drill goes on with an older one. */
    private void markIfDamaged(OpenDestination open, ObjectKey key) {
        try {
            Optional<CatalogueEntry> entry = new CatalogueReader(open.store(), open.verifier()).readOne(key);
            Optional<SuspectMark> mark =
                    entry.isPresent() ? SuspectMark.check(open.store(), entry.get()) : Optional.empty();
            if (mark.isPresent()) {
                SuspectBackups.mark(client, open.name(), mark.get());
                mark.get().write(open.store());
            }
        } catch (IOException e) {
            LOG.warn("{} was not marked as suspect: {}", key, e.getMessage());
        }
    }

    private void report(SourceRequest request, BuiltSnapshots.Built built) {
        ReplayResult result = built.result();
        SnapshotReport snapshot = SnapshotReports.of(built.manifest());
        ReplayReport replay = ReplayReportBuilder.builder(requireNonNull(request.replay()))
                .base(built.base())
                .baseRevision(result.baseRevision())
                .changes(result.changes())
                .verifiedRevision(result.verifiedRevision())
                .estimatedLeases(result.estimatedLeases())
                .build();
        update(
                restore -> {
                    restore.pin(built.object(), snapshot, null);
                    restore.status().replay(replay);
                    result.notes().reversed().forEach(restore::warn);
                    built.warnings().reversed().forEach(restore::warn);
                },
                drill -> drill.active(withStep(drill, DrillResult.PASSED, built.warnings())
                                .backup(built.base())
                                .build())
                        .pinned(new Pinned(requireNonNull(request.token()), built.object(), snapshot, replay)));
    }

    private static DrillRunBuilder withStep(
            EtcdRestoreDrillStatusBuilder drill, DrillResult result, List<String> warnings) {
        DrillRun run = requireNonNull(drill.active());
        long millis = Duration.between(run.startTime(), Instant.now()).toMillis()
                - requireNonNull(run.steps().getFirst().milliseconds());
        var steps = new ArrayList<>(run.steps());
        steps.add(new DrillRun.Step(
                "the snapshot is built from the changes",
                result,
                Math.max(0, millis),
                warnings.isEmpty()
                        ? null
                        : StatusText.truncate(String.join("; ", warnings), StatusText.MAX_WORD_LENGTH)));
        return DrillRunBuilder.builder(run).steps(steps);
    }

    private void update(Consumer<RestoreStatusDraft> ofRestore, UnaryOperator<EtcdRestoreDrillStatusBuilder> ofDrill) {
        while (true) {
            try {
                HasMetadata owner = running()
                        .filter(SourceRequest::isBuilding)
                        .map(SourceRequest::owner)
                        .orElse(null);
                if (owner instanceof EtcdRestore restore) {
                    RestoreStatusDraft draft = RestoreStatusDraft.of(restore, Clock.systemUTC());
                    ofRestore.accept(draft);
                    statuses.write(restore, draft);
                } else if (owner instanceof EtcdRestoreDrill drill) {
                    StatusWriter.once(
                            client,
                            drill,
                            ofDrill.apply(EtcdRestoreDrillStatusBuilder.builder(drill.getStatus()))
                                    .build());
                }
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw e;
                }
            }
        }
    }

    private Optional<SourceRequest> running() {
        Predicate<SourceRequest> isOwn = request -> request.uid().equals(identity.get(2));
        return statuses.read(identity.get(0), identity.get(1))
                .filter(restore -> !RestoreStatusStore.isTerminal(restore))
                .map(SourceRequest::of)
                .filter(isOwn)
                .or(() -> runningDrill().filter(isOwn))
                .filter(request -> !request.owner().isMarkedForDeletion() || !request.isBuilding());
    }

    private Optional<SourceRequest> runningDrill() {
        return SourceRequest.drillOf(identity.get(1))
                .map(name -> client.resources(EtcdRestoreDrill.class)
                        .inNamespace(identity.get(0))
                        .withName(name)
                        .get())
                .filter(drill -> drill.getStatus() != null
                        && drill.getStatus().active() != null
                        && drill.getStatus().active().result() == null)
                .map(SourceRequest::of);
    }
}
