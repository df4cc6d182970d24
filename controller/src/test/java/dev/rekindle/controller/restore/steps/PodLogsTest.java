package dev.rekindle.controller.restore.steps;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PodLogsTest {
    private static final String INFO = "{\"level\":\"info\",\"msg\":\"closing\"}";

    @Test
    void dropsInfoLinesUnlessThereAreNoOthers() {
        assertThat(AwaitInitContainersStep.PodLogs.withoutInfo("panic: no\n" + INFO + "\n{\"level\":\"fatal\"}\n"))
                .isEqualTo("panic: no | {\"level\":\"fatal\"}");
        assertThat(AwaitInitContainersStep.PodLogs.withoutInfo(INFO + "\n")).isEqualTo(INFO);
    }
}
