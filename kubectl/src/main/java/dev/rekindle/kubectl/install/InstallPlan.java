package dev.rekindle.kubectl.install;

import dev.rekindle.common.text.ShellWord;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.images.ImageName;
import dev.rekindle.kubectl.images.RegistryAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What an install applies to one cluster. Creating the plan only reads, so a refusal leaves nothing behind.
 *
 * @param hasImages whether the cluster already uses this release's images
 */
record InstallPlan(List<ApiObject> objects, Optional<RegistryAddress> registry, boolean hasImages, List<String> notes) {

    record Request(ImageOptions images, Optional<String> pullSecret, boolean protect, String storageClass) {}

    static InstallPlan create(ApiObjects api, ReleaseFiles release, Request request) throws IOException {
        ImageName image = release.controllerImage();
        api.read("/version")
                .ifPresent(version -> KubernetesSupport.requireSupported(
                        version.path("gitVersion").asText()));
        Optional<ControllerDeployment> installed = ControllerDeployment.find(api);
        installed.ifPresent(found -> found.refuseHelm(name -> "add --images-only, then run: helm upgrade " + name
                + " rekindle-" + image.tag() + ".tgz --reset-then-reuse-values"));
        Optional<RegistryAddress> registry = request.images().load
                ? Optional.empty()
                : request.images().registry().or(() -> installed.flatMap(ControllerDeployment::registry));
        String pullSecret = request.pullSecret()
                .or(() -> installed.map(ControllerDeployment::pullSecret))
                .orElse("");
        boolean mutates = KubernetesSupport.hasMutatingPolicies(api);

        var objects = new ArrayList<>(release.operator(mutates, registry));
        objects.replaceAll(object -> object.id().equals(ObjectId.CONTROLLER)
                ? new ControllerDeployment(object).withPullSecret(pullSecret)
                : object);
        Protection protection = new Protection(release.protection()).withStorageClass(request.storageClass());
        if (request.protect() || protection.isGranted(api)) {
            objects.addAll(protection.roles());
        }
        if (request.protect()) {
            objects.addAll(protection.missing(api));
        }
        String reference = registry.map(address -> address + "/").orElse("") + image + "@" + image.digest();
        boolean hasImages =
                installed.filter(found -> found.image().equals(reference)).isPresent();
        return new InstallPlan(
                Installer.ordered(objects), registry, hasImages, notes(api, objects, mutates, pullSecret));
    }

    private static List<String> notes(ApiObjects api, List<ApiObject> objects, boolean mutates, String pullSecret) {
        var notes = new ArrayList<String>();
        if (!mutates) {
            notes.add(
                    "note: without the mutating admission policies of Kubernetes 1.36, Rekindle restores only StatefulSets that have no owner");
        }
        objects.stream()
                .filter(object -> object.is(ObjectKind.CLAIM))
                .forEach(claim -> notes.add("note: backups go to " + claim.id()
                        + ", which is lost with the cluster; add a destination in a bucket later"));
        if (!pullSecret.isEmpty()) {
            notes.add("note: a restore pulls its init container with the pull secrets of etcd's own pods");
            if (!api.exists(ObjectKind.SECRET.named(Cluster.SYSTEM_NAMESPACE, pullSecret))) {
                notes.add(
                        "warning: the pull secret does not exist yet; create it with: kubectl -n rekindle-system create secret docker-registry "
                                + ShellWord.quote(pullSecret) + " --from-file=.dockerconfigjson=FILE");
            }
        }
        return notes;
    }
}
