package dev.rekindle.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.rekindle.testing.kubernetes.ApiServer;
import dev.rekindle.testing.kubernetes.KubernetesApi;
import dev.rekindle.testing.kubernetes.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The trial pod is the only pod that the controller really creates. A compromised controller account must not be able
 * to abuse it.
 */
@ApiServer
class TrialPodIT {
    private static final Path TRIAL = Path.of("src", "test", "resources", "pods", "trial.yaml");

    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

    private AdmissionFixture policies;

    @BeforeEach
    void install(KubernetesApi api, TestNamespace namespace) {
        policies = AdmissionFixture.install(api, namespace);
    }

    @Test
    void allowsEitherImage() throws IOException {
        Pod root = new PodBuilder(trial())
                .editMetadata()
                .withName("root")
                .endMetadata()
                .editSpec()
                .editFirstContainer()
                .withImage(AdmissionFixture.ROOT_IMAGE)
                .endContainer()
                .endSpec()
                .build();

        assertThat(refusal(trial())).isEmpty();
        assertThat(refusal(root)).isEmpty();
    }

    @Test
    void allowsReadOnlyClaim() throws IOException {
        assertThat(refusal(lookingAt("{claimName: data-etcd-0, readOnly: true}", "/rekindle/data")))
                .isEmpty();
    }

    /** The tenant controls the content of a claim. */
    @Test
    void rejectsClaimThatIsWritableOrShadowsProgram() throws IOException {
        assertThat(refusal(lookingAt("{claimName: data-etcd-0}", "/rekindle/data")))
                .contains("another volume");
        assertThat(refusal(lookingAt("{claimName: data-etcd-0, readOnly: true}", "/app")))
                .contains("mounts its volume where the program may be");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DeleteArchive | archive-t1 | false | ''",
                "DeleteArchive | rolled-back-t1 | false | ''",
                "CheckArchive | archive-t1 | true | ''",
                "CheckArchive | archive-t1 | false | another volume",
                "DeleteArchive | archive-t1/../../member | false | runs something else",
                "DeleteArchive | member | false | runs something else",
                "Rollback | archive-t1 | true | runs something else",
            })
    void allowsWritableClaimOnlyToDeleteArchive(String role, String archive, boolean readOnly, String why)
            throws IOException {
        Pod pod = lookingAt("{claimName: data-etcd-0, readOnly: " + readOnly + "}", "/rekindle/data");
        pod.getSpec()
                .getContainers()
                .getFirst()
                .setArgs(List.of(
                        "--restore=back", "--role=" + role, "--data-dir=/rekindle/data/etcd", "--archive=" + archive));

        String refusal = refusal(pod);

        assertThat(refusal).contains(why);
        assertThat(refusal.isEmpty()).as(refusal).isEqualTo(why.isEmpty());
    }

    @Test
    void allowsOverrideOfFilePermissionsOnlyForRootOnAClaim() throws IOException {
        Pod onClaim = lookingAt("{claimName: data-etcd-0, readOnly: true}", "/rekindle/data");
        Pod withTicket = trial();
        for (Pod pod : List.of(onClaim, withTicket)) {
            pod.getSpec()
                    .getContainers()
                    .getFirst()
                    .getSecurityContext()
                    .getCapabilities()
                    .setAdd(List.of("DAC_OVERRIDE"));
        }
        onClaim.getSpec().getContainers().getFirst().setImage(AdmissionFixture.IMAGE);
        withTicket.getSpec().getContainers().getFirst().setImage(AdmissionFixture.ROOT_IMAGE);

        assertThat(refusal(withTicket)).contains("has privileges");
        assertThat(refusal(onClaim)).contains("has privileges");
        onClaim.getSpec().getContainers().getFirst().setImage(AdmissionFixture.ROOT_IMAGE);
        assertThat(refusal(onClaim)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void confinesStagingPodsToTheirDirectory(boolean stages) throws IOException {
        String mounts = "something else than the directory";
        var changes = new ArrayList<>(List.of(
                List.of(", subPath: prod/.rekindle-staged", "", mounts),
                List.of("prod/.rekindle-staged", "prod", mounts),
                List.of("prod/.rekindle-staged", "prod.rekindle-staged", mounts),
                List.of("prod/.rekindle-staged", ".rekindle-staged/link", mounts),
                List.of("prod/", "member/wal/", mounts),
                List.of("subPath", "subPathExpr", mounts),
                List.of("subPath", "mountPropagation: HostToContainer, subPath", mounts),
                List.of("mountPath: /rekindle/staged", "mountPath: /app", mounts),
                List.of("-staged}", "-staged}, {name: data, mountPath: /rekindle/data}", mounts),
                List.of("persistentVolumeClaim: {claimName: data}", "hostPath: {path: /}", mounts),
                List.of("supplementalGroups: [2]", "fsGroup: 2", "an fsGroup"),
                List.of("supplementalGroups: [2]", "seLinuxOptions: {user: other_u}", "SELinux user"),
                List.of("dir=/rekindle/staged", "dir=/", "runs something else"),
                List.of("dir=/rekindle/staged", "dir=/rekindle/staged, --owner=0", "runs something else")));
        if (stages) {
            changes.add(List.of("back-ticket", "root-password", mounts));
            changes.add(List.of("name: ticket, mountPath", "name: data, mountPath", mounts));
        }

        for (List<String> change : changes) {
            assertThat(refusal(staging(stages, change.get(0), change.get(1))))
                    .as("%s", change)
                    .contains(change.get(2));
        }
        assertThat(refusal(staging(stages, "", ""))).isEmpty();
    }

    /** Returns a pod that stages or unstages, with one text replaced. */
    private static Pod staging(boolean stages, String from, String to) throws IOException {
        Pod pod = with("container", """
                args: [--restore=back, %s]
                volumeMounts: [{name: data, mountPath: /rekindle/staged, subPath: prod/.rekindle-staged}%s]
                """.formatted(
                        stages
                                ? "--role=Stage, --ticket-dir=/rekindle/ticket, --staged-dir=/rekindle/staged, --token=t1"
                                : "--role=Unstage, --staged-dir=/rekindle/staged",
                        stages ? ", {name: ticket, mountPath: /rekindle/ticket}" : "")
                .replace(from, to));
        YAML.readerForUpdating(pod.getSpec())
                .readValue("""
                securityContext: {supplementalGroups: [2]}
                volumes: [{name: data, persistentVolumeClaim: {claimName: data}}%s]
                """.formatted(stages ? ", {name: ticket, secret: {secretName: back-ticket}}" : "")
                        .replace(from, to));
        return pod;
    }

    private static Pod lookingAt(String claim, String mountPath) throws IOException {
        Pod pod = with("container", "args: [--restore=back, --role=Trial, --data-dir=/rekindle/data/etcd]");
        YAML.readerForUpdating(pod.getSpec().getContainers().getFirst())
                .readValue("volumeMounts: [{name: data, readOnly: true, mountPath: " + mountPath + "}]");
        YAML.readerForUpdating(pod.getSpec())
                .readValue("volumes: [{name: data, persistentVolumeClaim: " + claim + "}]");
        return pod;
    }

    /** Each case adds these fields to one part of a valid pod. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "container | image: evil:1 | has the image evil:1",
                "container | command: [/bin/sh] | runs something else",
                "container | args: [--restore=back, --role=Member, --ticket-dir=/rekindle/ticket] | runs something else",
                "container | args: [--restore=back, --role=Trial, --ticket-dir=/rekindle/ticket, --owner=0:0] | runs something else",
                "container | args: [--restore=back, --role=Trial, --data-dir=/rekindle/data/etcd, --owner=0:0] | runs something else",
                "container | args: [--restore=back, --role=Trial, --data-dir=/] | runs something else",
                "container | env: [{name: JAVA_TOOL_OPTIONS, value: -agentpath}] | runs something else",
                "container | envFrom: [{secretRef: {name: root-password}}] | runs something else",
                "container | lifecycle: {preStop: {exec: {command: [/bin/sh]}}} | runs something else",
                "container | livenessProbe: {exec: {command: [/bin/sh]}} | runs something else",
                "container | ports: [{containerPort: 1, hostPort: 1}] | reaches into its node",
                "security  | {privileged: true, allowPrivilegeEscalation: true} | has privileges",
                "security  | capabilities: {drop: [ALL], add: [SYS_ADMIN]} | has privileges",
                "security  | seccompProfile: {type: Unconfined} | has privileges",
                "security  | seLinuxOptions: {type: spc_t} | has privileges",
                "spec      | automountServiceAccountToken: true | or a token",
                "spec      | volumes: [{name: rekindle-ticket, secret: {secretName: root-password}}] | another volume",
                "spec      | volumes: [{name: rekindle-ticket, hostPath: {path: /}}] | another volume",
                "spec      | volumes: [{name: rekindle-ticket, projected: {sources: [{serviceAccountToken: {path: token}}]}}] | another volume",
                "spec      | volumes: [{name: rekindle-ticket, secret: {secretName: back-ticket}}, {name: more, emptyDir: {}}] | another volume",
                "spec      | initContainers: [{name: more, image: evil}] | more than one container",
                "spec      | hostNetwork: true | reaches into its node",
                "spec      | hostPID: true | reaches into its node",
                "spec      | hostIPC: true | reaches into its node",
                "owner     | kind: EtcdBackup | belongs to no EtcdRestore",
                "owner     | apiVersion: example.com/v1 | belongs to no EtcdRestore",
                "owner     | controller: false | belongs to no EtcdRestore",
                "owner     | name: forth | runs something else",
            })
    void rejectsAnyOtherField(String place, String fields, String why) throws IOException {
        assertThat(refusal(with(place, fields)))
                .contains("Rekindle's controller creates pods in a dry run only, and trials of a restore; ")
                .contains(why);
    }

    @Test
    void rejectsSecondContainer() throws IOException {
        Pod pod = new PodBuilder(trial())
                .editSpec()
                .addNewContainer()
                .withName("more")
                .withImage("evil")
                .endContainer()
                .endSpec()
                .build();

        assertThat(refusal(pod)).contains("this one has more than one container");
    }

    @Test
    void requiresOwnerAndEnabledNamespace() throws IOException {
        Pod orphan = new PodBuilder(trial())
                .editMetadata()
                .withOwnerReferences(List.of())
                .endMetadata()
                .build();

        policies.admin()
                .resource(new ServiceAccountBuilder()
                        .withNewMetadata()
                        .withName("default")
                        .withNamespace("default")
                        .endMetadata()
                        .build())
                .serverSideApply();

        assertThat(refusal(orphan)).contains("belongs to no EtcdRestore of an enabled namespace");
        assertThat(AdmissionFixture.rejection(() -> policies.controller()
                        .resource(trial())
                        .inNamespace("default")
                        .create()))
                .contains("belongs to no EtcdRestore of an enabled namespace");
    }

    private String refusal(Pod pod) {
        return AdmissionFixture.rejection(() -> policies.controller()
                .resource(pod)
                .inNamespace(policies.namespace())
                .create());
    }

    private static Pod with(String place, String fields) throws IOException {
        Pod pod = trial();
        Object changed = switch (place) {
            case "spec" -> pod.getSpec();
            case "container" -> pod.getSpec().getContainers().getFirst();
            case "security" -> pod.getSpec().getContainers().getFirst().getSecurityContext();
            case "owner" -> pod.getMetadata().getOwnerReferences().getFirst();
            default -> throw new IllegalArgumentException(place);
        };
        YAML.readerForUpdating(changed).readValue(fields);
        return pod;
    }

    private static Pod trial() throws IOException {
        return Serialization.unmarshal(Files.readString(TRIAL), Pod.class);
    }
}
