package dev.rekindle.kubectl.operation.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.kubectl.operation.OperationState;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class ProgressPrinterTest {
    @Test
    void notesOnceThatNoControllerReacts() {
        var lines = new ArrayList<String>();
        var printer = new ProgressPrinter(lines::add, Responder.CONTROLLER);
        for (int second = 0; second < 30; second++) {
            printer.onState(OperationState.of(new EtcdBackup()), Duration.ofSeconds(second));
        }
        assertThat(lines).singleElement().asString().contains("10s  No controller has reacted");
    }
}
