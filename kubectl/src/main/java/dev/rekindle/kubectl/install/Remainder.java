package dev.rekindle.kubectl.install;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Something that an uninstall leaves, with the reason. */
record Remainder(String what, String why) {
    private static final ObjectKind CONFIG_MAP = ObjectKind.core("ConfigMap");
    private static final ObjectKind GUARD = new ObjectKind("internal.rekindle.dev/v1alpha1", "BootstrapGuard");
    private static final Set<String> AUTOMATIC_CONFIG_MAPS =
            Set.of("kube-root-ca.crt", "openshift-service-ca.crt", "rekindle-destinations");

    static List<Remainder> findAll(ApiObjects api, List<ApiObject> manifests) {
        var left = new ArrayList<Remainder>();
        List<ApiObject> backups = api.all(ObjectKind.BACKUP);
        long ended = backups.stream().filter(ApiObject::isTerminal).count();
        counted(ended, "EtcdBackup", "deletionPolicy: Retain").ifPresent(left::add);
        counted(backups.size() - ended, "unfinished EtcdBackup", "continued by the next install")
                .ifPresent(left::add);
        api.all(ObjectKind.DESTINATION)
                .forEach(destination -> left.add(of(destination, "locates the backups in " + location(destination))));
        api.all(GUARD).forEach(guard -> left.add(of(guard, "guards a restored etcd again after the next install")));
        for (ObjectId namespace : List.of(ObjectId.SYSTEM_NAMESPACE, ObjectId.NODE_NAMESPACE)) {
            List<ApiObject> content = namespaceContent(api, namespace.name());
            content.forEach(object -> left.add(of(
                    object,
                    switch (object.kind().name()) {
                        case "PersistentVolumeClaim" -> "may hold backups";
                        case "Secret" -> "may hold credentials or keys for backups";
                        default ->
                            object.label("app.kubernetes.io/name").equals(ObjectId.NODE_DAEMON_SET.name())
                                    ? "backs up the control plane without the operator"
                                    : "not part of the install";
                    })));
            if (!content.isEmpty()) {
                left.add(new Remainder(namespace.toString(), "deleting it deletes its claims and Secrets"));
            }
        }
        counted(
                        manifests.stream()
                                .filter(object -> object.is(ObjectKind.CRD) && api.exists(object.id()))
                                .count(),
                        "CRD",
                        "removed by uninstall --definitions")
                .ifPresent(left::add);
        return left;
    }

    /** Returns what would be lost with the namespace. Any claim counts, because only its files could show that it is empty. */
    static List<ApiObject> namespaceContent(ApiObjects api, String namespace) {
        return Stream.of(
                        ObjectKind.CLAIM,
                        ObjectKind.SECRET,
                        CONFIG_MAP,
                        ObjectKind.BACKUP,
                        ObjectKind.POD,
                        ObjectKind.DEPLOYMENT,
                        ObjectKind.DAEMON_SET,
                        ObjectKind.JOB,
                        new ObjectKind("apps/v1", "StatefulSet"),
                        new ObjectKind("batch/v1", "CronJob"))
                .flatMap(kind -> api.list(kind, namespace).stream())
                .filter(Remainder::belongsToUser)
                .toList();
    }

    static boolean belongsToUser(ApiObject object) {
        boolean automatic = (object.is(CONFIG_MAP) && AUTOMATIC_CONFIG_MAPS.contains(object.name()))
                || Stream.of(Workload.values()).anyMatch(workload -> workload.includes(object));
        // A user's overlay may put Rekindle's labels on anything.
        return object.is(ObjectKind.CLAIM)
                || object.is(ObjectKind.BACKUP)
                || (object.is(ObjectKind.SECRET) ? !Workload.VOLUME_SERVER.includes(object) : !automatic);
    }

    static String location(ApiObject destination) {
        return Stream.of("s3", "gcs")
                .filter(store -> destination.json().path("spec").has(store))
                .findFirst()
                .map(store -> "the " + store.toUpperCase(Locale.ROOT) + " bucket "
                        + destination.text("/spec/" + store + "/bucket"))
                .orElseGet(() -> "the claim " + destination.text("/spec/pvc/claimName"));
    }

    private static Remainder of(ApiObject object, String why) {
        return new Remainder(object.id().toString(), why);
    }

    private static Optional<Remainder> counted(long count, String noun, String why) {
        return count == 0
                ? Optional.empty()
                : Optional.of(new Remainder(count + " " + noun + (count == 1 ? "" : "s"), why));
    }
}
