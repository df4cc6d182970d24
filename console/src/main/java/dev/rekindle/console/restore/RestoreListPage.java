package dev.rekindle.console.restore;

import dev.rekindle.console.http.Response;
import dev.rekindle.console.page.Slice;
import dev.rekindle.console.page.Visit;
import java.time.Duration;
import java.util.Optional;

/** The restores of a namespace or of all, newest first. */
public record RestoreListPage(Optional<String> namespace, Slice<RestoreRow> restores) {

    public static Response show(Visit visit) {
        Optional<String> namespace = visit.listedNamespace();
        return visit.render(
                "restores",
                new RestoreListPage(namespace, Slice.of(RestoreRow.read(visit, namespace), visit.request())),
                Duration.ofSeconds(5));
    }
}
