package dev.rekindle.controller.node;

import dev.rekindle.api.schedule.EtcdBackupSchedule;
import dev.rekindle.api.schedule.EtcdBackupScheduleSpec;
import dev.rekindle.backup.keep.AgentFiles;
import dev.rekindle.backup.keep.KeepPlan;
import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.kube.Install;
import dev.rekindle.controller.kube.StatusWriter;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The agent of one control-plane node. It never reads etcd, and the node's backups go on without it. */
public final class NodeAgent implements AutoCloseable {
    /** The container argument that selects this program. */
    public static final String ARGUMENT = "node-agent";

    private static final Logger LOG = LoggerFactory.getLogger(NodeAgent.class);
    private static final Duration DISK_POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration REQUEST_POLL_INTERVAL = Duration.ofSeconds(5);

    private final KubernetesClient client;
    private final AgentSettings settings;
    private final Destinations destinations;
    private final ObjectStore store;
    private final Instant started;
    private final Map<String, BucketCopier> copiers = new ConcurrentHashMap<>();
    private final WorkLoop apiLoop = new WorkLoop("api", this::pass);
    private final WorkLoop diskLoop = new WorkLoop("disk", this::pollDisk);
    private final ApiWatch watch;

    private FileTime directoryChanged = FileTime.fromMillis(0);
    private List<ObjectKey> snapshots = List.of();

    private NodeAgent(KubernetesClient client, Install install, AgentSettings settings, ObjectStore store) {
        this.client = client;
        this.settings = settings;
        this.store = store;
        this.started = settings.clock().instant();
        this.destinations = new Destinations(client, install);
        this.watch = new ApiWatch(client, settings, apiLoop::wake);
    }

    /** Starts the agent, also if the API server is down. The caller closes the client. */
    public static NodeAgent start(KubernetesClient client, Install install, AgentSettings settings) throws IOException {
        var agent = new NodeAgent(client, install, settings, FileStore.open(settings.directory()));
        agent.diskLoop.wake();
        LOG.atInfo().addKeyValue("node", settings.node()).log("agent started");
        return agent;
    }

    /** Wakes the others after a change. It calls no API server, so copies go on without one. */
    private Duration pollDisk() throws IOException {
        FileTime changed = Files.getLastModifiedTime(settings.directory());
        if (!changed.equals(directoryChanged)) {
            List<ObjectKey> found =
                    NodeDisk.backups(store).stream().map(CatalogueEntry::key).toList();
            if (!found.equals(snapshots)) {
                copiers.values().forEach(BucketCopier::wake);
            }
            snapshots = found;
            directoryChanged = changed;
            apiLoop.wake();
        }
        return DISK_POLL_INTERVAL;
    }

    private Duration pass() throws IOException {
        ApiState api = watch.read();
        if (!api.hasNode(settings.node())) {
            // The other agents delete this node's EtcdBackups.
            LOG.warn(
                    "no Node {} has the label {}, so its backups are not listed",
                    settings.node(),
                    settings.nodeLabel());
            return OwnStanding.REPORT_INTERVAL;
        }
        try {
            requireAdmitted(api);
        } catch (ProblemException e) {
            LOG.warn("the node's backups go on as before, but changes and requests wait: {}", e.userMessage());
            return OwnStanding.REPORT_INTERVAL;
        }
        NodeDisk disk = NodeDisk.read(settings, store);
        Instant now = settings.clock().instant();
        var files = new AgentFiles(settings.directory());
        KeepPlan scheduled = NodePlan.of(api, settings.node(), files.plan(), now);
        List<CopyState> copies = followCopies(api.schedule().map(EtcdBackupSchedule::getSpec), scheduled.logWindow());
        var list = new BackupList(client, api, disk, store, copies, now);
        list.update();

        KeepPlan plan = scheduled.withRequests(new BackupRequests(client, api, disk, now).claim());
        try {
            files.write(plan);
            list.addMissing();
        } finally {
            // A full disk or an exhausted quota must not silence the node.
            Instant activeSince = plan.schedule()
                    .map(KeepPlan.Schedule::countsFrom)
                    .filter(started::isBefore)
                    .orElse(started);
            api.schedule()
                    .ifPresent(schedule -> report(
                            schedule,
                            api,
                            new OwnStanding(
                                    disk,
                                    copies,
                                    list::nameOf,
                                    plan.logWindow(),
                                    api.nodes().size(),
                                    activeSince,
                                    now)));
        }
        return api.backups().stream().anyMatch(BackupList::isOpenRequest)
                ? REQUEST_POLL_INTERVAL
                : OwnStanding.REPORT_INTERVAL;
    }

    /** Reads the policies only if somebody asks for a change. */
    private void requireAdmitted(ApiState api) throws ProblemException {
        if (api.schedule().filter(AdmissionPolicies::isAdmitted).isEmpty()
                || api.backups().stream().anyMatch(one -> BackupList.isOpenRequest(one) || one.isMarkedForDeletion())) {
            AdmissionPolicies.require(client, "the control plane's backups", "control-plane-access");
        }
    }

    private void report(EtcdBackupSchedule read, ApiState api, OwnStanding own) {
        StatusWriter.retrying(
                client,
                () -> Optional.ofNullable(client.resource(read).get())
                        .filter(live -> live.getSpec().equals(read.getSpec())),
                live -> {
                    live.setStatus(new ScheduleSummary(live, api, own.now())
                            .with(settings.node(), before -> own.after(before, live.getSpec())));
                    return live;
                });
    }

    /** Starts and stops copiers as the schedule says, and returns their states. */
    private List<CopyState> followCopies(Optional<EtcdBackupScheduleSpec> spec, Optional<Duration> logWindow) {
        List<String> wanted = spec.map(found -> found.template().copies()).orElse(List.of());
        copiers.forEach((name, copier) -> {
            if (!wanted.contains(name)) {
                copier.close();
            }
        });
        copiers.keySet().retainAll(wanted);
        var states = new ArrayList<CopyState>();
        for (String name : wanted) {
            boolean isNew = !copiers.containsKey(name);
            BucketCopier copier = copiers.computeIfAbsent(
                    name, _ -> new BucketCopier(name, destinations, store, settings, apiLoop::wake));
            copier.setRetention(NodePlan.copyRetention(spec.orElseThrow()), logWindow);
            if (isNew) {
                copier.wake();
            }
            states.add(copier.state());
        }
        return states;
    }

    @Override
    public void close() {
        diskLoop.close();
        apiLoop.close();
        watch.close();
        copiers.values().forEach(BucketCopier::close);
        store.close();
    }
}
