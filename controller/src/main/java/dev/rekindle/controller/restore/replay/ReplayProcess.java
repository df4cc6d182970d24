package dev.rekindle.controller.restore.replay;

import static java.util.Objects.requireNonNull;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.restore.source.ChosenSnapshot.SnapshotReports;
import dev.rekindle.controller.restore.state.ReplayReportBuilder;
import dev.rekindle.controller.restore.state.RestoreStatusDraft;
import dev.rekindle.controller.restore.state.RestoreStatusStore;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.replay.ReplayResult;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The main program of a restore's Job. It writes its result into the status, as a backup's Job does. */
public final class ReplayProcess {
    /** The container argument that selects this program. */
    public static final String ARGUMENT = "build-snapshot";

    /** The variable with the path of an empty directory. */
    public static final String SCRATCH = "REKINDLE_SCRATCH_DIRECTORY";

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

    static Map<String, String> environment(EtcdRestore restore, String scratch) {
        ObjectMeta metadata = restore.getMetadata();
        return Map.of(
                RESTORE,
                String.join("/", metadata.getNamespace(), metadata.getName(), metadata.getUid()),
                SCRATCH,
                scratch);
    }

    /**
     * Builds and stores the snapshot if the restore still waits for it.
     *
     * @throws ProblemException if another pod may succeed; other failures end the restore
     */
    public void run(String version) throws ProblemException {
        EtcdRestore restore = running().filter(ReplayJobs::isBuilding).orElse(null);
        if (restore == null) {
            return;
        }
        try (OpenDestination open = destinations.openToWrite(ReplayJobs.destination(restore), identity.getFirst())) {
            var snapshots = new BuiltSnapshots(restore, open);
            BuiltSnapshots.Built built = snapshots.build(scratch, new Manifest.Tool("rekindle", version));
            update(draft -> report(built, draft));
            if (running().isEmpty()) {
                // The controller may have cleaned up already.
                snapshots.deleteAll();
            }
        } catch (ProblemException | IOException e) {
            ProblemException problem = Problems.of(e, Reason.OBJECT_NOT_FOUND);
            if (problem.reason().meaning() != Reason.Meaning.FAILURE && problem.reason() != Reason.STORE_FULL) {
                throw problem;
            }
            update(draft -> ReplayJobs.fail(draft, problem));
        }
    }

    private static void report(BuiltSnapshots.Built built, RestoreStatusDraft draft) {
        ReplayResult result = built.result();
        draft.pin(built.object(), SnapshotReports.of(built.manifest()), null);
        draft.status()
                .replay(ReplayReportBuilder.builder(
                                requireNonNull(draft.status().replay()))
                        .baseRevision(result.baseRevision())
                        .changes(result.changes())
                        .verifiedRevision(result.verifiedRevision())
                        .estimatedLeases(result.estimatedLeases())
                        .build());
        result.notes().reversed().forEach(draft::warn);
    }

    private void update(Consumer<RestoreStatusDraft> change) {
        while (true) {
            try {
                running().filter(ReplayJobs::isBuilding).ifPresent(restore -> {
                    RestoreStatusDraft draft = RestoreStatusDraft.of(restore, Clock.systemUTC());
                    change.accept(draft);
                    DrillRestore.drill(restore)
                            .ifPresentOrElse(
                                    drill -> DrillRestore.write(client, drill, draft, Instant.now()),
                                    () -> statuses.write(restore, draft));
                });
                return;
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw e;
                }
            }
        }
    }

    private Optional<EtcdRestore> running() {
        return statuses.read(identity.get(0), identity.get(1))
                .filter(restore -> restore.getMetadata().getUid().equals(identity.get(2)))
                .or(() -> DrillRestore.read(client, identity.get(0), identity.get(1)))
                .filter(restore -> restore.getMetadata().getUid().equals(identity.get(2))
                        && !RestoreStatusStore.isTerminal(restore))
                .filter(restore -> !restore.isMarkedForDeletion() || !ReplayJobs.isBuilding(restore));
    }
}
