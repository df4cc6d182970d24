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
import dev.rekindle.drill.check.DrillStep;
import dev.rekindle.drill.check.DrillVerdict;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.drill.check.RestoredEtcdChecks;
import dev.rekindle.drill.check.RestoredEtcdChecks.Check;
import dev.rekindle.drill.check.StepRunner;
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
import org.jspecify.annotations.Nullable;

/** The main program of a drill's container {@code check}. It waits for the etcd beside it, checks it, and reports in its termination message. */
public final class CheckProcess implements RestoredEtcdChecks.RestoredEtcd {
    /** The container argument that selects this program. */
    public static final String ARGUMENT = "check-drill";

    static final String USER = "root";
    private static final Duration BOOT_INTERVAL = Duration.ofMillis(100);
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(2);

    /** Kubernetes cuts a termination message at 4096 bytes. */
    private static final int MAX_REPORT_BYTES = 4000;

    private final Request request;
    private final Endpoint endpoint;
    private final ConnectionOptions options;
    private @Nullable EtcdConnection booted;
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
     * @param steps in the order of {@link Check}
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
                                ? report.writtenAt != null
                                        && report.hash != null
                                        && report.steps.size() > Check.HASH_KV.position()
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

    /** Takes the request from the ticket. */
    public CheckProcess(String ticketFile, String url) {
        request = Request.parse(ticketFile);
        endpoint = Endpoint.parse(url, Endpoint.Scheme.HTTP);
        ConnectionOptions plain = ConnectionOptions.DEFAULTS.withTimeouts(CALL_TIMEOUT, CALL_TIMEOUT);
        options = request.password() == null ? plain : plain.withLogin(new Login(USER, request.password()));
    }

    /** Returns the exit code. */
    public static int runInPod() throws IOException, InterruptedException {
        var process = new CheckProcess(
                Files.readString(Path.of(LocalizeContainer.TICKET_DIRECTORY, TicketFile.DRILL)), DrillPod.CLIENT_URL);
        Files.writeString(Path.of("/dev/termination-log"), process.run());
        return (process.reason == null ? ExitCode.DONE : ExitCode.SNAPSHOT).status();
    }

    /** Returns the termination message. Once etcd has booted, a failed check stops no other: the next run may be a week away. */
    public String run() throws InterruptedException {
        var steps = new ArrayList<Step>();
        List<DrillStep> checks =
                RestoredEtcdChecks.steps(
                                this,
                                request.checks().stream()
                                        .map(CheckProcess::dataCheck)
                                        .toList())
                        .stream()
                        .map(step -> new DrillStep(
                                step.claim(),
                                step.action(),
                                DrillStep.When.ALWAYS,
                                () -> steps.isEmpty() || booted != null))
                        .toList();
        try {
            StepRunner.run(
                    checks, e -> new StepRunner.Failure(String.valueOf(e.getMessage()), ExitCode.SNAPSHOT), result -> {
                        if (!result.verified() && reason == null) {
                            reason = reasonOf(steps.size());
                        }
                        steps.add(new Step(
                                result.claim(),
                                resultOf(result.verdict()),
                                result.took().toMillis(),
                                result.verified() ? Fact.describe(result.facts(), ", ") : result.message()));
                    });
        } finally {
            Optional.ofNullable(booted).ifPresent(EtcdConnection::close);
        }
        return new Report(steps, reason, writtenAt, hash).json(250);
    }

    /** Returns the reason code for a failure of the step at a position. */
    static String reasonOf(int position) {
        List<Check> inOrder = List.of(Check.values());
        if (position >= inOrder.size()) {
            return DrillReason.CHECK_FAILED.toString();
        }
        return switch (inOrder.get(position)) {
            case BOOT -> Reason.BOOT_FAILED.toString();
            case WRITES -> Reason.WRITE_PROBE_FAILED.toString();
            case HASH_KV -> Reason.PROOF_FAILED.toString();
            case NO_ALARM -> DrillReason.ALARM_RAISED.toString();
        };
    }

    /** Has no timeout: the controller sees if etcd exits, and the pod has a deadline. New connections avoid gRPC's backoff. */
    @Override
    public String boot() throws EtcdException, InterruptedException {
        while (true) {
            try (EtcdConnection etcd = EtcdConnection.open(endpoint, options)) {
                MemberStatus status = etcd.maintenance().status();
                if (status.leader() != 0) {
                    booted = EtcdConnection.open(endpoint, options);
                    return status.version();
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

    @Override
    public EtcdConnection connection() {
        return requireNonNull(booted);
    }

    @Override
    public long revision() {
        return request.revision();
    }

    @Override
    public void onFirstWrite() {
        writtenAt = System.currentTimeMillis();
    }

    /** Leaves the comparison to {@link PodOutcome}: the expected hash is in the init container's result, which this one cannot read. */
    @Override
    public List<Fact> checkHashKv() throws EtcdException {
        hash = MemberContents.callHashKv(connection(), revision());
        return List.of();
    }

    /** Translates a verdict for the API. */
    public static @Nullable DrillResult resultOf(DrillVerdict verdict) {
        return switch (verdict) {
            case PROVED -> DrillResult.PASSED;
            case FAILED -> DrillResult.FAILED;
            case NOT_REACHED -> null;
        };
    }

    /** Translates a check of the API. */
    public static DataCheck dataCheck(DrillCheck check) {
        return check.key() != null
                ? new DataCheck.Key(check.key(), Optional.ofNullable(check.matches()))
                : new DataCheck.Prefix(requireNonNull(check.prefix()), requireNonNullElse(check.minKeys(), 1L));
    }
}
