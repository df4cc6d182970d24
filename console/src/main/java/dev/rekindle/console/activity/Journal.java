package dev.rekindle.console.activity;

import dev.rekindle.console.page.Confirmation;
import dev.rekindle.console.page.Visit;
import dev.rekindle.kubectl.operation.Deletion;
import dev.rekindle.kubectl.operation.ResourceRef;
import dev.rekindle.kubectl.view.Resource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Makes changes in a user's name and logs them. It remembers the history of what it deletes. Thread-safe. */
public final class Journal {
    private static final int MAX_DELETIONS = 1000;

    private final Consumer<String> log;
    private final Deque<Entry> deletions = new ArrayDeque<>();

    private record Entry(Class<?> type, String namespace, List<ActivityLine> lines) {}

    public Journal(Consumer<String> log) {
        this.log = log;
    }

    public void create(Visit visit, HasMetadata resource) {
        resource.getMetadata().setAnnotations(Action.CREATE.annotation(visit.user()));
        visit.namespace().create(resource, false);
        log.accept(line(visit, Action.CREATE.verb(), resource, "").toString());
    }

    /** Sets one field of the spec. */
    public void change(Visit visit, HasMetadata resource, Action action, String field, boolean value) {
        visit.namespace()
                .patch(
                        resource,
                        Map.of(
                                "metadata",
                                Map.of(
                                        "uid",
                                        resource.getMetadata().getUid(),
                                        "annotations",
                                        action.annotation(visit.user())),
                                "spec",
                                Map.of(field, value)));
        log.accept(line(visit, action.verb(), resource, "").toString());
    }

    public void delete(Visit visit, Resource resource, Deletion deletion) {
        Confirmation.requireSameResource(visit, deletion.resource());
        deletion.start(visit.namespace());
        ActivityLine line = line(visit, "deleted", deletion.resource(), ": " + deletion.consequence());
        log.accept(line.toString());
        synchronized (deletions) {
            deletions.addLast(new Entry(
                    deletion.resource().getClass(),
                    resource.namespace(),
                    Stream.concat(ActivityLine.of(resource).stream(), Stream.of(line))
                            .toList()));
            if (deletions.size() > MAX_DELETIONS) {
                deletions.removeFirst();
            }
        }
    }

    /** Returns the lines of deleted resources of one kind. The caller checks that the user may list it in that scope. */
    List<ActivityLine> deletions(Class<?> type, Optional<String> namespace) {
        synchronized (deletions) {
            return deletions.stream()
                    .filter(entry -> entry.type().equals(type))
                    .filter(entry -> namespace.map(entry.namespace()::equals).orElse(true))
                    .flatMap(entry -> entry.lines().stream())
                    .toList();
        }
    }

    private static ActivityLine line(Visit visit, String verb, HasMetadata resource, String detail) {
        return new ActivityLine(
                Instant.now(),
                resource.getMetadata().getNamespace(),
                visit.user() + " " + verb + " " + ResourceRef.of(resource) + detail);
    }
}
