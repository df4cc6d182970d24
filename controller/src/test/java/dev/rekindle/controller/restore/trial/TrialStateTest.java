package dev.rekindle.controller.restore.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import dev.rekindle.controller.restore.steps.SimulatedNode;
import dev.rekindle.controller.restore.trial.TrialStep.TrialTimeouts;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Trial states for pod statuses as schedulers and kubelets write them. */
class TrialStateTest {
    private static final Instant CREATED = Instant.parse("2026-12-01T10:00:00Z");
    private static final Duration LONG = Duration.ofHours(1);

    @Test
    void passesOnExitCodeZero() {
        assertThat(after(Duration.ZERO, "node-1", container(SimulatedNode.PASSED)))
                .isEqualTo(new TrialState.Passed());
    }

    /** For example a service mesh sidecar. */
    @Test
    void passesWhileAnotherContainerRuns() {
        assertThat(after(LONG, "node-1", """
                phase: Running
                containerStatuses:
                - {name: proxy, image: any, imageID: any, ready: true, restartCount: 0, state: {running: {}}}
                - {name: restore-localize, image: any, imageID: any, ready: false, restartCount: 0, state: %s}
                """.formatted(SimulatedNode.PASSED))).isEqualTo(new TrialState.Passed());
    }

    @Test
    void failsAtOnceWithProgramMessage() {
        assertThat(after(Duration.ZERO, "node-1", container("""
                {terminated: {exitCode: 20, reason: Error, message: '{"event":"end","reason":"DecryptionFailed","message":"the key is another object''s"}'}}""")))
                .isEqualTo(new TrialState.Failed(Reason.DECRYPTION_FAILED, "the key is another object's"));
    }

    @Test
    void failsAtOnceWithRuntimeMessageIfProgramDidNotStart() {
        assertThat(after(Duration.ZERO, "node-1", container("""
                {terminated: {exitCode: 255, reason: Error, message: "exec /jre/bin/java: exec format error"}}""")))
                .isEqualTo(
                        new TrialState.Failed(
                                Reason.IMAGE_PULL_FAILED,
                                "it exited with code 255: exec /jre/bin/java: exec format error; the image is not built for the processor of this node; use one that is"));
        assertThat(after(Duration.ZERO, "node-1", container("{terminated: {exitCode: 137, reason: OOMKilled}}")))
                .isEqualTo(new TrialState.Failed(Reason.INTERRUPTED, "it exited with code 137: OOMKilled"));
    }

    @Test
    void failsAtOnceIfKubeletRejectsPod() {
        assertThat(after(Duration.ZERO, "node-1", "phase: Failed\nreason: OutOfcpu\nmessage: Node has no cpu"))
                .isEqualTo(new TrialState.Failed(Reason.POD_UNSCHEDULABLE, "OutOfcpu: Node has no cpu"));
    }

    /** Registry errors can be transient, and the kubelet retries. */
    @ParameterizedTest
    @CsvSource({
        "ErrImagePull, IMAGE_PULL_FAILED",
        "ImagePullBackOff, IMAGE_PULL_FAILED",
        "CreateContainerError, WAITING_FOR_PODS",
        "SignatureValidationFailed, WAITING_FOR_PODS"
    })
    void failsWhenAPullOrStartHasFailedForAMinute(String waiting, Reason reason) {
        String status = container("{waiting: {reason: %s, message: why}}".formatted(waiting));

        assertThat(after(Duration.ofSeconds(59), "node-1", status)).isInstanceOf(TrialState.InProgress.class);
        assertThat(after(Duration.ofMinutes(1), "node-1", status))
                .isInstanceOfSatisfying(TrialState.Failed.class, failed -> {
                    assertThat(failed.reason()).isEqualTo(reason);
                    assertThat(failed.cause()).contains(waiting + ": why");
                });
    }

    @Test
    void failsIfUnschedulableForTwoMinutes() {
        String status =
                "conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: '1 Insufficient cpu'}]";

        assertThat(after(Duration.ofSeconds(119), "", status)).isInstanceOf(TrialState.InProgress.class);
        assertThat(after(Duration.ofMinutes(2), "", status))
                .isEqualTo(new TrialState.Failed(Reason.POD_UNSCHEDULABLE, "cannot be scheduled: 1 Insufficient cpu"));
    }

    @Test
    void failsIfNothingStartsForTwoMinutes() {
        String noNetwork = container("{waiting: {reason: ContainerCreating}}")
                + "conditions: [{type: PodReadyToStartContainers, status: 'False', reason: PodSandboxNotReady, message: pod sandbox has no IP address}]";

        assertThat(after(Duration.ofSeconds(119), "node-1", "phase: Pending"))
                .isInstanceOf(TrialState.InProgress.class);
        assertThat(after(Duration.ofMinutes(2), "node-1", "phase: Pending"))
                .isEqualTo(new TrialState.Failed(Reason.WAITING_FOR_PODS, "the kubelet has not started it"));
        assertThat(after(Duration.ofMinutes(2), "", "phase: Pending"))
                .isEqualTo(new TrialState.Failed(Reason.POD_UNSCHEDULABLE, "no scheduler has assigned it a node"));
        assertThat(after(Duration.ofMinutes(2), "node-1", noNetwork))
                .isEqualTo(new TrialState.Failed(
                        Reason.WAITING_FOR_PODS, "its volume or network is not ready: pod sandbox has no IP address"));
    }

    /** Before 1.36, a kubelet reports the same during an image pull as for a pod without a network. */
    @ParameterizedTest
    @CsvSource({"'True'", "'False'"})
    void waitsForAPullHoweverLongItTakes(String readyToStart) {
        String status = container("{waiting: {reason: ContainerCreating}}")
                + "conditions: [{type: PodReadyToStartContainers, status: '" + readyToStart + "'}]";

        assertThat(after(LONG, "node-1", status)).isInstanceOf(TrialState.InProgress.class);
    }

    @Test
    void waitsWhileTheProgramReads() {
        assertThat(after(LONG, "node-1", container("{running: {}}")))
                .isEqualTo(new TrialState.InProgress("it reads the snapshot"));
    }

    private static String container(String state) {
        return """
                containerStatuses:
                - {name: restore-localize, image: any, imageID: any, ready: false, restartCount: 0, state: %s}
                """.formatted(state);
    }

    private static TrialState after(Duration age, String node, String status) {
        Pod pod = Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: back-trial-1, creationTimestamp: "%s"}
                spec: {nodeName: %s, containers: [{name: restore-localize}]}
                """.formatted(CREATED, node.isEmpty() ? "null" : node), Pod.class);
        pod.setStatus(Serialization.unmarshal(status, PodStatus.class));
        return TrialState.of(pod, CREATED.plus(age), TrialTimeouts.DEFAULT);
    }
}
