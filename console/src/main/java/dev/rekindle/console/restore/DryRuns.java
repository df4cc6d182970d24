package dev.rekindle.console.restore;

import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreSpec;
import dev.rekindle.api.restore.Rollback;
import dev.rekindle.console.activity.Action;
import dev.rekindle.console.backup.BackupDefaults;
import dev.rekindle.console.http.Response;
import dev.rekindle.console.page.EtcdId;
import dev.rekindle.console.page.Links;
import dev.rekindle.console.page.Problem;
import dev.rekindle.console.page.Visit;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.NamespaceClient;
import dev.rekindle.kubectl.operation.ResourceNames;
import dev.rekindle.kubectl.operation.RestoreRequest;
import dev.rekindle.kubectl.operation.StoppedClients;
import dev.rekindle.kubectl.view.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Creates dry runs. Each restore from the console starts as one, and is created from its spec. */
public final class DryRuns {
    /** After this time, the counts of lost keys say little. */
    static final Duration MAX_AGE = Duration.ofMinutes(10);

    private DryRuns() {}

    public static Response create(Visit visit) {
        return Problem.handling(
                visit,
                () -> {
                    var draft = new RestoreDraft(visit.request(), BackupDefaults.readNow(visit, EtcdId.inPath(visit)));
                    return start(
                            visit,
                            draft.request(visit.namespace()),
                            draft.target().name());
                },
                problem -> RestoreForm.show(visit, Optional.of(problem)));
    }

    public static Response repeat(Visit visit) {
        var dryRun = new RestoreState(visit.readResourceNow("etcdrestores"));
        return start(visit, requestOf(visit, dryRun), dryRun.target().name());
    }

    /** Returns whether the console created this dry run. Others may have settings that a RestoreRequest lacks. */
    static boolean isOwn(RestoreState restore) {
        return restore.isDryRun() && Action.CREATE.author(restore.resource()).isPresent();
    }

    static boolean isRecent(RestoreState dryRun) {
        return dryRun.resource()
                .time("/status/preflight/time")
                .filter(Instant.now().minus(MAX_AGE)::isBefore)
                .isPresent();
    }

    static RestoreRequest requestOf(Visit visit, RestoreState dryRun) {
        if (!isOwn(dryRun)) {
            throw PluginException.usage(dryRun.resource().name() + " is not a dry run of the console", "");
        }
        EtcdRestoreSpec spec = visit.cluster().convert(dryRun.resource().json().at("/spec"), EtcdRestoreSpec.class);
        return new RestoreRequest(
                spec.source(),
                spec.target(),
                spec.existingData(),
                Rollback.AUTOMATIC,
                spec.foreignCluster(),
                spec.timeout(),
                null,
                new StoppedClients(spec.clients(), spec.pause()));
    }

    private static Response start(Visit visit, RestoreRequest request, String target) {
        NamespaceClient namespace = visit.namespace();
        String name = ResourceNames.generate(target, Instant.now());
        EtcdRestore dryRun = request.resource(namespace.name(), name, true);
        dryRun.getMetadata().setAnnotations(Action.CREATE.annotation(visit.user()));
        namespace.create(dryRun, false);
        discardEarlier(visit, target, name);
        return Response.redirect(Links.restore(namespace.name(), name));
    }

    /** Deletes the user's other dry runs for this etcd, which would pile up. */
    private static void discardEarlier(Visit visit, String target, String current) {
        NamespaceClient namespace = visit.namespace();
        Scope.ifAllowed(() ->
                        new Scope(visit.cluster(), Optional.of(namespace.name())).list(Cluster.API, "etcdrestores"))
                .orElse(List.of())
                .stream()
                .map(RestoreState::new)
                .filter(other -> other.isDryRun()
                        && other.target().name().equals(target)
                        && !other.resource().name().equals(current)
                        && Action.CREATE
                                .author(other.resource())
                                .filter(author -> author.user().equals(visit.user()))
                                .isPresent())
                .forEach(other -> namespace.discard(
                        visit.cluster().convert(other.resource().json(), EtcdRestore.class)));
    }
}
