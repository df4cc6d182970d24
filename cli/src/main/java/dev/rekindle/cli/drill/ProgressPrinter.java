package dev.rekindle.cli.drill;

import dev.rekindle.drill.check.DrillStepResult;
import dev.rekindle.drill.check.DrillVerdict;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.drill.check.HtmlReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.Locale;

/** Prints each step with its duration and facts while the drill runs. */
final class ProgressPrinter {
    private final Writer out;
    private int number;

    ProgressPrinter(Writer out) {
        this.out = out;
    }

    void printHeader(String subject) {
        write("Drill of " + subject + "\n\n");
    }

    void printStep(DrillStepResult step) {
        number++;
        String mark = switch (step.verdict()) {
            case PROVED -> "ok  ";
            case FAILED -> "FAIL";
            case NOT_REACHED -> "-   ";
        };
        var text = new StringBuilder(String.format(
                Locale.ROOT, "%2d  %s  %-80s %9s%n", number, mark, step.claim(), HtmlReport.duration(step.took())));
        if (!step.facts().isEmpty()) {
            text.append("          ").append(Fact.describe(step.facts(), ", ")).append('\n');
        }
        if (step.verdict() == DrillVerdict.FAILED) {
            step.message()
                    .lines()
                    .forEach(line -> text.append("          ").append(line).append('\n'));
        }
        write(text.toString());
    }

    private void write(String text) {
        try {
            out.write(text);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
