package dev.rekindle.console.restore;

import dev.rekindle.api.backup.DeletionPolicy;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.console.activity.Action;
import dev.rekindle.console.activity.Journal;
import dev.rekindle.console.http.Response;
import dev.rekindle.console.page.Confirmation;
import dev.rekindle.console.page.Links;
import dev.rekindle.console.page.Problem;
import dev.rekindle.console.page.Visit;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.Deletion;
import dev.rekindle.kubectl.operation.NamespaceClient;
import dev.rekindle.kubectl.operation.RestoreRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Starts the restore of a passed dry run, and changes restores. */
public record RestoreActions(Journal journal) {
    private static final Duration WITHDRAWAL_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    public Response start(Visit visit) {
        return Problem.handling(visit, () -> startNow(visit), problem -> RestorePage.show(visit, Optional.of(problem)));
    }

    private Response startNow(Visit visit) {
        NamespaceClient namespace = visit.namespace();
        // The name follows from the dry run, so a second click finds the first click's restore and starts no other.
        String name = visit.parameter("name").replaceFirst("-([0-9a-f]{3})[0-9a-f]$", "-r$1");
        Response started = Response.redirect(Links.restore(namespace.name(), name));
        if (!name.equals(visit.parameter("name"))
                && namespace.find(EtcdRestore.class, name).isPresent()) {
            return started;
        }
        var dryRun = new RestoreState(visit.readResourceNow("etcdrestores"));
        RestoreRequest request = DryRuns.requestOf(visit, dryRun);
        EtcdRestore checked = typed(visit, dryRun);
        Confirmation.requireSameResource(visit, checked);
        Confirmation.requireTypedName(visit, dryRun.target().name());
        if (!dryRun.succeeded() || !DryRuns.isRecent(dryRun)) {
            throw conflict("the dry run has not passed in the last " + DryRuns.MAX_AGE.toMinutes() + " minutes");
        }
        try {
            journal.create(visit, request.pinnedTo(checked, namespace).resource(namespace.name(), name, false));
        } catch (PluginException e) {
            if (!e.reason().equals("AlreadyExists")) {
                throw e;
            }
            return started;
        }
        namespace.discard(checked);
        return started;
    }

    public static Response confirm(Visit visit, RestoreChange change) {
        return confirm(visit, change, Optional.empty());
    }

    private static Response confirm(Visit visit, RestoreChange change, Optional<Problem> problem) {
        var restore = new RestoreState(visit.readResource("etcdrestores"));
        requireApplicable(change, restore);
        return new Confirmation(
                        change.label() + "?",
                        change.consequences(restore),
                        List.of(),
                        change.touchesData() ? restore.target().name() : "",
                        change.label(),
                        change.isAllowed(visit, restore),
                        restore.resource().text("/metadata/uid"),
                        restore.path(),
                        problem)
                .render(visit);
    }

    public Response apply(Visit visit, RestoreChange change) {
        return Problem.handling(
                visit, () -> applyNow(visit, change), problem -> confirm(visit, change, Optional.of(problem)));
    }

    private Response applyNow(Visit visit, RestoreChange change) {
        var restore = new RestoreState(visit.readResourceNow("etcdrestores"));
        EtcdRestore resource = typed(visit, restore);
        Confirmation.requireSameResource(visit, resource);
        requireApplicable(change, restore);
        if (change.touchesData()) {
            Confirmation.requireTypedName(visit, restore.target().name());
        }
        switch (change) {
            case CANCEL -> journal.change(visit, resource, Action.CANCEL, "cancel", true);
            case UNDO -> request(visit, restore, Action.UNDO, "undo", "/status/undo/refusalTime");
            case DELETE_ARCHIVES ->
                request(visit, restore, Action.DELETE_ARCHIVES, "deleteArchives", "/status/archiveDeletionTime");
            case DELETE -> journal.delete(visit, restore.resource(), new Deletion(resource, DeletionPolicy.RETAIN));
        }
        return Response.redirect(
                change == RestoreChange.DELETE ? restore.target().path() : restore.path());
    }

    /** Sets a field. The controller never repeats a refused request, so an earlier one is first withdrawn. */
    private void request(Visit visit, RestoreState restore, Action action, String field, String answer) {
        EtcdRestore resource = typed(visit, restore);
        if (restore.resource().has(answer)) {
            visit.namespace()
                    .patch(
                            resource,
                            Map.of(
                                    "metadata",
                                    Map.of("uid", resource.getMetadata().getUid()),
                                    "spec",
                                    Map.of(field, false)));
            awaitRemoval(visit, answer);
        }
        journal.change(visit, resource, action, field, true);
    }

    private static void awaitRemoval(Visit visit, String answer) {
        Instant deadline = Instant.now().plus(WITHDRAWAL_TIMEOUT);
        while (visit.readResourceNow("etcdrestores").has(answer)) {
            if (Instant.now().isAfter(deadline)) {
                throw conflict("the controller does not react");
            }
            try {
                Thread.sleep(POLL_INTERVAL);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw PluginException.interrupted();
            }
        }
    }

    private static void requireApplicable(RestoreChange change, RestoreState restore) {
        if (!change.appliesTo(restore)) {
            throw conflict("this was already done, or is not possible while the restore is "
                    + restore.resource().phase());
        }
    }

    private static EtcdRestore typed(Visit visit, RestoreState restore) {
        return visit.cluster().convert(restore.resource().json(), EtcdRestore.class);
    }

    private static PluginException conflict(String message) {
        return new PluginException(ExitCode.TARGET, "Conflict", message + "; nothing was changed", "");
    }
}
