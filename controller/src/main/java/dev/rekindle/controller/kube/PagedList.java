package dev.rekindle.controller.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.dsl.Listable;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists resources page by page, so that hundreds of concurrent restores can each scan thousands of backups. */
public final class PagedList {
    private static final long PAGE_SIZE = 50;

    private PagedList() {}

    /** Streams a consistent list. Fetches the first page now and the others lazily, and retains none. */
    public static <T extends HasMetadata, L extends KubernetesResourceList<T>> Stream<T> of(Listable<L> resources) {
        return Stream.iterate(
                        Optional.of(page(resources, null)),
                        Optional::isPresent,
                        last -> last.flatMap(PagedList::next).map(token -> page(resources, token)))
                .flatMap(Optional::stream)
                .flatMap(page -> page.getItems().stream());
    }

    private static <L extends KubernetesResourceList<?>> L page(Listable<L> resources, @Nullable String token) {
        return resources.list(new ListOptionsBuilder()
                .withLimit(PAGE_SIZE)
                .withContinue(token)
                .build());
    }

    private static Optional<String> next(KubernetesResourceList<?> page) {
        return Optional.ofNullable(page.getMetadata().getContinue()).filter(token -> !token.isEmpty());
    }
}
