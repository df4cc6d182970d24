package dev.rekindle.console.backup;

import dev.rekindle.api.EtcdAuth;
import dev.rekindle.api.EtcdTls;
import dev.rekindle.api.SecretReference;
import dev.rekindle.api.backup.BackupSource;
import dev.rekindle.api.backup.ControlPlaneNodes;
import dev.rekindle.console.http.Request;
import dev.rekindle.console.page.EtcdId;
import dev.rekindle.console.page.Visit;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.operation.BackupRequest;
import dev.rekindle.kubectl.operation.DestinationChoice;
import dev.rekindle.kubectl.operation.EtcdAccess;
import dev.rekindle.kubectl.operation.NamespaceClient;
import dev.rekindle.kubectl.operation.PreviousSettings;
import dev.rekindle.kubectl.operation.ResourceNames;
import dev.rekindle.kubectl.view.DestinationSummary;
import java.util.List;
import java.util.Optional;

/**
 * What a form for an etcd starts with: how the etcd is already backed up, and where it may store backups.
 *
 * @param destinations those that the namespace may use
 */
public record BackupDefaults(EtcdId etcd, Optional<PreviousSettings> previous, List<DestinationSummary> destinations) {

    public static BackupDefaults read(Visit visit, EtcdId etcd) {
        return visit.read("defaults " + etcd.path(), () -> readNow(visit, etcd));
    }

    /** Reads without the cache, for an action. */
    public static BackupDefaults readNow(Visit visit, EtcdId etcd) {
        if (etcd.isControlPlane()) {
            return new BackupDefaults(etcd, Optional.empty(), List.of());
        }
        NamespaceClient namespace = visit.namespace();
        List<String> usable = DestinationChoice.read(namespace).usable();
        return new BackupDefaults(
                etcd,
                PreviousSettings.find(namespace, source -> isOf(source, etcd)),
                usable.isEmpty()
                        ? List.of()
                        : DestinationSummary.listAll(visit.cluster())
                                .orElseGet(() -> DestinationSummary.listOffered(visit.cluster(), etcd.namespace()))
                                .stream()
                                .filter(destination -> usable.contains(destination.name()))
                                .toList());
    }

    private static boolean isOf(BackupSource source, EtcdId etcd) {
        return source.endpoints() != null
                ? etcd.workload().isEmpty() && source.endpoints().name().equals(etcd.name())
                : etcd.workload().isPresent() && EtcdAccess.etcdOf(source).equals(etcd.workload());
    }

    /** Returns the destination that the etcd already uses, or the only one, or the one named {@code default}. */
    public Optional<String> destination() {
        return previous.map(PreviousSettings::destination)
                .or(() -> destinations.stream()
                        .map(DestinationSummary::name)
                        .filter(name -> destinations.size() == 1 || name.equals("default"))
                        .findFirst());
    }

    /** Returns the Secrets that the form names, or else those of the etcd's backups. */
    public EtcdAccess access(Request form) {
        var typed = new EtcdAccess(
                null,
                secret(form, "tlsSecret").map(name -> new EtcdTls(name, null)).orElse(null),
                secret(form, "authSecret").map(EtcdAuth::new).orElse(null));
        return previous.map(settings -> typed.withDefaults(settings.source())).orElse(typed);
    }

    private static Optional<SecretReference> secret(Request form, String field) {
        return form.optionalField(field).map(ResourceNames::requireValid).map(SecretReference::new);
    }

    /** Builds the request for a backup or a schedule from a form. */
    public BackupRequest request(Request form) {
        if (etcd.isControlPlane()) {
            return BackupRequest.ofNodes(
                    new ControlPlaneNodes(form.optionalField("node").orElse(null), null, null),
                    List.of(),
                    BackupRequest.DEFAULT_TIME_LIMIT);
        }
        String destination = form.optionalField("destination")
                .or(this::destination)
                .orElseThrow(() -> destinations.isEmpty()
                        ? PluginException.usage(
                                "no destination allows namespace " + etcd.namespace(),
                                "ask an administrator to enable the namespace and allow it in a destination")
                        : PluginException.usage("choose a destination", ""));
        EtcdAccess access = access(form);
        BackupSource source = etcd.workload()
                .map(access::source)
                .or(() -> previous.map(settings ->
                        new BackupSource(null, null, settings.source().endpoints(), access.tls(), access.auth())))
                .orElseThrow(() -> PluginException.usage(
                        "the console does not know how to reach " + etcd,
                        "create an EtcdBackup with source.endpoints"));
        return new BackupRequest(
                source, destination, form.optionalField("copy").stream().toList(), BackupRequest.DEFAULT_TIME_LIMIT);
    }
}
