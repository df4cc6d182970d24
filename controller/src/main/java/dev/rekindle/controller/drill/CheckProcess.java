package dev.rekindle.controller.drill;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.rekindle.api.Reason;
import dev.rekindle.api.drill.DrillCheck;
import dev.rekindle.api.drill.DrillReason;
import dev.rekindle.api.drill.DrillResult;
import dev.rekindle.api.drill.DrillRun.Step;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.common.ticket.TicketFile;
import dev.rekindle.controller.restore.injection.LocalizeContainer;
import dev.rekindle.controller.restore.steps.MemberContents;
import dev.rekindle.controller.restore.steps.MemberVerifier.MemberVerification.Hash;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.drill.check.DataCheck;
import dev.rekindle.drill.check.DataCheck.Finding;
import dev.rekindle.drill.check.ServingChecks;
import dev.rekindle.etcd.ConnectionOptions;
import dev.rekindle.etcd.Endpoint;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.Login;
import dev.rekindle.etcd.MemberStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** The main program of a drill's container {@code check}. It waits for the etcd beside it, checks it, and reports in its termination message. */
public final class CheckProcess {
    /** The container argument that selects this program. */
    public static final String ARGUMENT = "check-drill";

    static final String USER = "root";
    static final String BOOT = "a real etcd boots from it";
    static final String HASH = "HashKV is equal";
    private static final Duration BOOT_INTERVAL = Duration.ofMillis(100);
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(2);

    /** Kubernetes cuts a termination message at 4096 bytes. */
    private static final int MAX_REPORT_BYTES = 4000;

    private final List<Step> steps = new ArrayList<>();
    private long stepStart = System.nanoTime();
    private @Nullable String reason;
    private @Nullable Long writtenAt;
    private @Nullable Hash hash;

    /**
     * What to check.
     *
     * @param revision the restored one, since leases expire once etcd runs; 0 if unknown
     * @param password root's, if the snapshot has authentication
     */
    record Request(
            long revision,
            List<DrillCheck> checks,
            @Nullable String password) {
        static Request parse(String json) {
            return Serialization.unmarshal(json, Request.class);
        }

        @Override
        public String toString() {
            return "Request" + checks;
        }
    }

    /**
     * What was found.
     *
     * @param reason of the first step that failed
     * @param writtenAt when etcd accepted a write, in milliseconds since the epoch
     */
    record Report(
            List<Step> steps,
            @Nullable String reason,
            @Nullable Long writtenAt,
            @Nullable Hash hash) {
        Report {
            steps = List.copyOf(steps);
        }

        /** Returns empty for anything but a complete report. */
        static Optional<Report> parse(String message) {
            try {
                return Optional.of(message)
                        .filter(text -> text.startsWith("{"))
                        .map(text -> Serialization.unmarshal(text, Report.class))
                        .filter(report -> report.reason == null
                                ? report.writtenAt != null && report.hash != null
                                : report.reason.matches("[A-Za-z]{1,40}")
                                        && report.steps.stream()
                                                .limit(PodOutcome.MAX_REPORTED_STEPS)
                                                .anyMatch(step -> step.result() == DrillResult.FAILED));
            } catch (RuntimeException _) {
                return Optional.empty();
            }
        }

        /** Shortens the texts until all fits. */
        String json(int maxLength) {
            String json = Serialization.asJson(new Report(
                    steps.stream()
                            .map(step -> new Step(
                                    StatusText.truncate(step.name(), maxLength),
                                    step.result(),
                                    step.milliseconds(),
                                    step.message() == null ? null : StatusText.truncate(step.message(), maxLength)))
                            .toList(),
                    reason,
                    writtenAt,
                    hash));
            return json.getBytes(StandardCharsets.UTF_8).length <= MAX_REPORT_BYTES ? json : json(maxLength - 5);
        }
    }

    /** Returns the exit code. */
    public static int runInPod() throws IOException, InterruptedException {
        var process = new CheckProcess();
        Files.writeString(
                Path.of("/dev/termination-log"),
                process.run(
                        Files.readString(Path.of(LocalizeContainer.TICKET_DIRECTORY, TicketFile.DRILL)),
                        DrillPod.CLIENT_URL));
        return (process.reason == null ? ExitCode.DONE : ExitCode.SNAPSHOT).status();
    }

    /** Takes the request from the ticket, and returns the termination message. */
    public String run(String ticketFile, String url) throws EtcdException, InterruptedException {
        Request request = Request.parse(ticketFile);
        ConnectionOptions options = ConnectionOptions.DEFAULTS.withTimeouts(CALL_TIMEOUT, CALL_TIMEOUT);
        ConnectionOptions login =
                request.password() == null ? options : options.withLogin(new Login(USER, request.password()));
        Endpoint endpoint = Endpoint.parse(url, Endpoint.Scheme.HTTP);
        if (step(BOOT, Reason.BOOT_FAILED, () -> passed(awaitBoot(endpoint, login)))) {
            try (EtcdConnection etcd = EtcdConnection.open(endpoint, login)) {
                check(etcd, request);
            }
        }
        return new Report(steps, reason, writtenAt, hash).json(250);
    }

    /** Has no timeout: the controller sees if etcd exits, and the pod has a deadline. New connections avoid gRPC's backoff. */
    private static String awaitBoot(Endpoint endpoint, ConnectionOptions options)
            throws EtcdException, InterruptedException {
        while (true) {
            try (EtcdConnection etcd = EtcdConnection.open(endpoint, options)) {
                MemberStatus status = etcd.maintenance().status();
                if (status.leader() != 0) {
                    return "etcd " + status.version();
                }
            } catch (EtcdException e) {
                switch (e.kind()) {
                    case UNREACHABLE, TIMEOUT, NO_LEADER, BUSY -> {}
                    default -> throw e;
                }
            }
            Thread.sleep(BOOT_INTERVAL);
        }
    }

    private void check(EtcdConnection etcd, Request request) throws InterruptedException {
        step(ServingChecks.WRITES, Reason.WRITE_PROBE_FAILED, () -> {
            ServingChecks.write(etcd);
            writtenAt = System.currentTimeMillis();
            return passed("a lease was granted and revoked");
        });
        step(HASH, Reason.PROOF_FAILED, () -> {
            hash = MemberContents.callHashKv(etcd, request.revision());
            return passed(hash.hex());
        });
        step(ServingChecks.NO_ALARM, DrillReason.ALARM_RAISED, () -> ServingChecks.alarms(etcd));
        for (DrillCheck check : request.checks()) {
            DataCheck data = dataCheck(check);
            step(data.claim(), DrillReason.CHECK_FAILED, () -> data.verify(etcd.kv(), request.revision()));
        }
    }

    /** Translates a check of the API. */
    public static DataCheck dataCheck(DrillCheck check) {
        return check.key() != null
                ? new DataCheck.Key(check.key(), Optional.ofNullable(check.matches()))
                : new DataCheck.Prefix(requireNonNull(check.prefix()), requireNonNullElse(check.minKeys(), 1L));
    }

    private static Finding passed(String message) {
        return new Finding(true, message);
    }

    private boolean step(String name, Object failure, Callable<Finding> action) throws InterruptedException {
        Finding finding;
        try {
            finding = action.call();
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            finding = new Finding(false, String.valueOf(e.getMessage()));
        }
        if (!finding.passed() && reason == null) {
            reason = failure.toString();
        }
        long end = System.nanoTime();
        steps.add(new Step(
                name,
                finding.passed() ? DrillResult.PASSED : DrillResult.FAILED,
                Duration.ofNanos(end - stepStart).toMillis(),
                finding.message()));
        stepStart = end;
        return finding.passed();
    }
}
