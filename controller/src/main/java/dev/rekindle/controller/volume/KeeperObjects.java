package dev.rekindle.controller.volume;

import dev.rekindle.controller.kube.RestrictedPod;
import dev.rekindle.objectstore.remote.StoreServer;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The desired objects of a volume server. The pod meets the restricted Pod Security Standard and has no service account
 * token.
 */
record KeeperObjects(Keeper keeper) {
    static final int PORT = 8443;
    private static final String VOLUME = "volume";
    private static final String SECRET = "secret";
    private static final String TEMPORARY = "tmp";
    static final String CONTAINER = "keeper";
    private static final String ACCOUNT = "rekindle-volume";
    private static final String CREDENTIALS = "rekindle.dev/credentials";
    private static final int ONLY_GROUP = 0440;

    Service service() {
        return new ServiceBuilder()
                .withMetadata(keeper.metadata())
                .withNewSpec()
                .withSelector(keeper.selector())
                .addNewPort()
                .withName("https")
                .withPort(PORT)
                .withTargetPort(new IntOrString("https"))
                .endPort()
                .endSpec()
                .build();
    }

    Secret secret(KeeperSecret secret) {
        return new SecretBuilder()
                .withMetadata(keeper.metadata())
                .withStringData(secret.values())
                .build();
    }

    Deployment deployment(
            KeeperSecret secret, String image, List<LocalObjectReference> pullSecrets, PodSecurityContext security) {
        return new DeploymentBuilder()
                .withMetadata(keeper.metadata())
                .withNewSpec()
                .withReplicas(1)
                .withNewStrategy()
                .withType("Recreate")
                .endStrategy()
                .withNewSelector()
                .withMatchLabels(keeper.selector())
                .endSelector()
                .withNewTemplate()
                .withMetadata(new ObjectMetaBuilder()
                        .withLabels(keeper.selector())
                        .addToAnnotations(CREDENTIALS, secret.fingerprint())
                        .build())
                .withNewSpec()
                .withServiceAccountName(ACCOUNT)
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withTolerations(RestrictedPod.tolerations(keeper.volume().tolerations()))
                .withImagePullSecrets(pullSecrets)
                .withSecurityContext(security)
                .addNewContainer()
                .withName(CONTAINER)
                .withImage(image)
                .withImagePullPolicy("IfNotPresent")
                .withArgs(KeeperProcess.ARGUMENT)
                .addNewEnv()
                .withName(KeeperProcess.PREFIX)
                .withValue(Optional.ofNullable(keeper.volume().prefix()).orElse(""))
                .endEnv()
                .addNewEnv()
                .withName(KeeperProcess.SHARED)
                .withValue(String.valueOf(keeper.isShared()))
                .endEnv()
                .addNewPort()
                .withName("https")
                .withContainerPort(PORT)
                .endPort()
                .withReadinessProbe(alive(1, 3))
                .withLivenessProbe(alive(10, 6))
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withNewResources()
                .withRequests(Map.of("cpu", new Quantity("10m"), "memory", new Quantity("128Mi")))
                .withLimits(Map.of("memory", new Quantity("256Mi")))
                .endResources()
                .withSecurityContext(RestrictedPod.container())
                .addNewVolumeMount()
                .withName(VOLUME)
                .withMountPath(KeeperProcess.VOLUME)
                .endVolumeMount()
                .addNewVolumeMount()
                .withName(SECRET)
                .withMountPath(KeeperProcess.CREDENTIALS)
                .withReadOnly(true)
                .endVolumeMount()
                .addNewVolumeMount()
                .withName(TEMPORARY)
                .withMountPath("/tmp")
                .endVolumeMount()
                .endContainer()
                .addNewVolume()
                .withName(VOLUME)
                .withNewPersistentVolumeClaim()
                .withClaimName(keeper.volume().claimName())
                .endPersistentVolumeClaim()
                .endVolume()
                .addNewVolume()
                .withName(SECRET)
                .withNewSecret()
                .withSecretName(keeper.name())
                .withDefaultMode(ONLY_GROUP)
                .endSecret()
                .endVolume()
                .addNewVolume()
                .withName(TEMPORARY)
                .withNewEmptyDir()
                .endEmptyDir()
                .endVolume()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    private static Probe alive(int period, int failures) {
        return new ProbeBuilder()
                .withNewHttpGet()
                .withScheme("HTTPS")
                .withPath(StoreServer.ALIVE)
                .withPort(new IntOrString("https"))
                .endHttpGet()
                .withPeriodSeconds(period)
                .withTimeoutSeconds(5)
                .withFailureThreshold(failures)
                .build();
    }
}
