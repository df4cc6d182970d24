package dev.rekindle.cli.keep;

import dev.rekindle.backup.keep.AgentFiles;
import dev.rekindle.backup.keep.KeepPlan;
import dev.rekindle.backup.keep.KeepReport;
import dev.rekindle.backup.recorder.LogStatus;
import dev.rekindle.cli.terminal.Console;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Follows the agent's plan and reports to it. Without an agent, the plan is empty. A file that cannot be used stops no backup. */
final class AgentLink {
    /** The largest {@code failedHistoryLimit} of a schedule. */
    private static final int MAX_FAILED_RUNS = 100;

    private final Optional<AgentFiles> files;
    private final Console console;
    private KeepPlan plan = KeepPlan.NONE;
    private KeepReport report;

    AgentLink(Optional<AgentFiles> files, Console console) throws IOException {
        this.files = files;
        this.console = console;
        this.report = files.isPresent()
                ? files.get().report().withRunningUntil(Optional.empty()).withWalGap(Optional.empty())
                : KeepReport.NONE;
    }

    /** Reads the plan, and returns whether it has changed. */
    boolean refresh() {
        KeepPlan before = plan;
        try {
            plan = files.isPresent() ? files.get().plan() : plan;
        } catch (IOException _) {
            // The last plan stays in force. The agent reads the same file, and logs the error.
        }
        return !plan.equals(before);
    }

    Optional<KeepPlan.Schedule> schedule() {
        return plan.schedule();
    }

    KeepPlan plan() {
        return plan;
    }

    synchronized void continuous(Optional<LogStatus> status, Instant now) {
        write(report.withContinuous(status).withContinuousTime(status.map(_ -> now)));
    }

    synchronized List<KeepPlan.Request> openRequests() {
        return plan.requests().stream()
                .filter(request -> !report.answers().containsKey(request.uid()))
                .toList();
    }

    synchronized void due(Optional<Instant> time) {
        write(report.withDue(time));
    }

    synchronized void running(Optional<Instant> deadline) {
        write(report.withRunningUntil(deadline));
    }

    synchronized void walGap(Optional<String> gap) {
        write(report.withWalGap(gap));
    }

    synchronized void missed(long runs) {
        write(report.withMissedRuns(report.missedRuns() + runs));
    }

    /** Reports the failure of the scheduled run. A failure before it is due, as when etcd restarts, has cost no backup. */
    synchronized void failed(ErrorReport error, Instant now) {
        Instant due = report.due().orElse(now);
        if (!due.isAfter(now)) {
            Stream<KeepReport.FailedRun> earlier =
                    report.failedRuns().stream().filter(run -> !run.due().equals(due));
            write(report.withDue(Optional.of(due))
                    .withFailures(report.failures() + 1)
                    .withFailedRuns(Stream.concat(Stream.of(failure(error, due, now)), earlier)
                            .limit(MAX_FAILED_RUNS)
                            .toList()));
        }
    }

    synchronized void answer(KeepPlan.Request request, Optional<ErrorReport> error, Instant now) {
        var answers = new TreeMap<>(report.answers());
        answers.keySet()
                .retainAll(plan.requests().stream().map(KeepPlan.Request::uid).toList());
        answers.put(request.uid(), new KeepReport.Answer(error.map(failed -> failure(failed, now, now))));
        write(report.withAnswers(answers).withFailures(report.failures() + (error.isPresent() ? 1 : 0)));
    }

    private static KeepReport.FailedRun failure(ErrorReport error, Instant due, Instant now) {
        return new KeepReport.FailedRun(due, now, error.reason(), KeepLog.describe(error));
    }

    private void write(KeepReport changed) {
        report = changed;
        try {
            if (files.isPresent()) {
                files.get().write(report);
            }
        } catch (ClosedByInterruptException _) {
            // The command is ending.
        } catch (IOException e) {
            console.note(
                    "warning: cannot report to the agent: " + ErrorReports.of(e).message());
        }
    }
}
