package dev.rekindle.kubectl.operation.cli;

import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.EtcdTls;
import dev.rekindle.api.SecretReference;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.EtcdAccess;
import dev.rekindle.kubectl.operation.PreviousSettings;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for an etcd with TLS or a login. */
final class AccessOptions {
    @Option(
            names = "--auth-secret",
            paramLabel = "SECRET",
            description = "A Secret with username and password of an etcd user with the role root.")
    private @Nullable String authSecret;

    @Option(
            names = "--tls-secret",
            paramLabel = "SECRET",
            description = "A Secret with ca.crt, tls.crt and tls.key. Default: those that etcd's pods mount.")
    private @Nullable String tlsSecret;

    @Option(
            names = "--etcd-server-name",
            paramLabel = "HOST",
            description = "With --tls-secret: the name in etcd's certificate.")
    private @Nullable String serverName;

    @Option(
            names = "--container",
            paramLabel = "NAME",
            description = "The etcd container of a StatefulSet. Default: etcd.")
    private @Nullable String container;

    @Option(
            names = "--no-reuse",
            description = "Do not take defaults from the schedule or the last backup of this etcd.")
    private boolean noReuse;

    Optional<PreviousSettings> previous(Supplier<Optional<PreviousSettings>> lookup) {
        return noReuse ? Optional.empty() : lookup.get();
    }

    /** Combines the flags with previous settings, and says so if Secrets come from there. */
    EtcdAccess resolve(CommandContext context, Optional<PreviousSettings> previous) {
        if (serverName != null && tlsSecret == null) {
            throw PluginException.usage("--etcd-server-name needs --tls-secret", context.repeat("--tls-secret SECRET"));
        }
        var given = new EtcdAccess(
                container,
                tlsSecret == null ? null : new EtcdTls(new SecretReference(tlsSecret), serverName),
                authSecret == null ? null : new EtcdAuth(new SecretReference(authSecret)));
        if (previous.isEmpty()) {
            return given;
        }
        EtcdAccess access = given.withDefaults(previous.get().source());
        if (!Objects.equals(access.tls(), given.tls()) || !Objects.equals(access.auth(), given.auth())) {
            context.console().progress("Using the Secrets of " + previous.get().origin() + "; --no-reuse omits them.");
        }
        return access;
    }
}
