package dev.rekindle.controller;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;

/**
 * An administrator's client that impersonates the controller for Rekindle's resources, so that tests can write
 * statuses.
 */
final class ImpersonatingClient {
    private static final String CONTROLLER = "system:serviceaccount:rekindle-system:rekindle-controller";

    private ImpersonatingClient() {}

    /** One for an administrator with this configuration. The caller closes it. */
    static KubernetesClient of(Config admin) {
        var impersonation = new Interceptor() {
            @Override
            public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                if (request.uri().getPath().matches("/apis/(internal\\.)?rekindle\\.dev/.*")) {
                    builder.setHeader("Impersonate-User", CONTROLLER);
                    builder.setHeader("Impersonate-Group", "system:masters");
                }
            }
        };
        return new KubernetesClientBuilder()
                .withConfig(admin)
                .withHttpClientBuilderConsumer(
                        builder -> builder.addOrReplaceInterceptor("impersonation", impersonation))
                .build();
    }
}
