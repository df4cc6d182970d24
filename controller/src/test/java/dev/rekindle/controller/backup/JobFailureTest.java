package dev.rekindle.controller.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.Reason;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JobFailureTest {
    @Test
    void namesSettingToRaiseAfterOutOfMemory() {
        var wanted = new JobFailure(
                Reason.JOB_FAILED,
                "its container ran out of memory (OOMKilled); raise spec.jobs.memory of EtcdBackupDestination offsite");

        assertThat(end("{containerStatuses: [" + terminated("exitCode: 137, reason: OOMKilled") + "]}"))
                .isEqualTo(wanted);
        assertThat(end("{containerStatuses: [" + terminated("exitCode: 3, reason: Error, message: Terminating due to")
                        + "]}"))
                .as("Java's own heap")
                .isEqualTo(wanted);
    }

    @Test
    void doesNotCountDisruptedPod() {
        assertThat(
                        end(
                                "{reason: Evicted, conditions: [{type: DisruptionTarget, status: 'True', reason: TerminationByKubelet, message: The node was low on resource}]}"))
                .isEqualTo(new JobFailure(
                        Reason.CUT_OFF, "its pod was disrupted: TerminationByKubelet: The node was low on resource"));
        assertThat(JobFailure.of(job("BackoffLimitExceeded", "Job has reached"), Optional.empty(), "offsite"))
                .as("deleted, with all that it could have told")
                .isEqualTo(new JobFailure(Reason.CUT_OFF, "Job has reached"));
    }

    @Test
    void quotesPodFailureMessage() {
        assertThat(end("{containerStatuses: [" + terminated("exitCode: 1, reason: Error, message: no room") + "]}"))
                .isEqualTo(new JobFailure(Reason.JOB_FAILED, "it exited with code 1: no room"));
        assertThat(end("{reason: Evicted, message: it used more than 16Mi of volume tmp}"))
                .isEqualTo(new JobFailure(
                        Reason.JOB_FAILED, "its pod ended: Evicted: it used more than 16Mi of volume tmp"));
        assertThat(JobFailure.of(job("DeadlineExceeded", "Job was active too long"), Optional.empty(), "offsite"))
                .isEqualTo(new JobFailure(Reason.JOB_FAILED, "Job was active too long"));
    }

    private static JobFailure end(String status) {
        return JobFailure.of(
                job("BackoffLimitExceeded", "Job has reached"),
                Optional.of(Serialization.unmarshal("kind: Pod\napiVersion: v1\nstatus: " + status, Pod.class)),
                "offsite");
    }

    private static String terminated(String how) {
        return "{name: backup, state: {terminated: {" + how + "}}}";
    }

    private static Job job(String reason, String message) {
        return Serialization.unmarshal("""
                apiVersion: batch/v1
                kind: Job
                status: {conditions: [{type: Failed, status: "True", reason: %s, message: %s}]}
                """.formatted(reason, message), Job.class);
    }
}
