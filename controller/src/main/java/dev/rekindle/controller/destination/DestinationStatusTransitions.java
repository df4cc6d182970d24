package dev.rekindle.controller.destination;

import dev.rekindle.api.Condition;
import dev.rekindle.api.Reason;
import dev.rekindle.api.destination.DiscoveryReport;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus.Finding;
import dev.rekindle.api.destination.EtcdBackupDestinationStatus.Verdict;
import dev.rekindle.controller.status.Conditions;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.objectstore.StoreProbe;
import dev.rekindle.objectstore.StoreProbe.Check;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives a destination's status from the result of a probe. */
record DestinationStatusTransitions(EtcdBackupDestination destination, Instant time) {

    DestinationStatusTransitions {
        time = time.truncatedTo(ChronoUnit.SECONDS);
    }

    /** Returns the findings of the last probe; none if the spec has changed since. */
    static Stream<Finding> currentFindings(EtcdBackupDestination destination) {
        return Stream.ofNullable(destination.getStatus())
                .filter(status -> destination.getMetadata().getGeneration().equals(status.observedGeneration()))
                .flatMap(status -> status.findings().stream());
    }

    EtcdBackupDestinationStatus fromProbe(StoreProbe probe) {
        List<StoreProbe.Finding> bad = with(probe, StoreProbe.Verdict.BAD);

        if (bad.isEmpty()) {
            List<StoreProbe.Finding> notable = with(probe, StoreProbe.Verdict.WARNING);
            String message = notable.isEmpty()
                    ? "all operations that backups need work"
                    : "all operations that backups need work; warnings: " + describe(notable);
            return probed(probe, message, conditions().ready(Reason.AVAILABLE, message));
        }
        String message = describe(bad);
        Reason reason = bad.stream().anyMatch(finding -> isStoreFeature(finding.check()))
                ? Reason.STORE_UNSUITABLE
                : Reason.DESTINATION_NOT_READY;
        return probed(probe, message, conditions().forReason(reason, message));
    }

    private EtcdBackupDestinationStatus probed(StoreProbe probe, String message, List<Condition> conditions) {
        return status(message, conditions)
                .lastProbeTime(time)
                .clockSkewMilliseconds(probe.clockSkew().map(Duration::toMillis).orElse(null))
                .findings(findings(probe))
                .build();
    }

    /** Reports that the probe could not run. */
    EtcdBackupDestinationStatus failed(ProblemException problem) {
        return status(problem.userMessage(), conditions().forReason(problem.reason(), problem.userMessage()))
                .lastProbeTime(time)
                .build();
    }

    /** Reports that the volume server is not ready. The probe time is cleared, so the probe runs as soon as it is. */
    EtcdBackupDestinationStatus notProbed(ProblemException problem) {
        return status(problem.userMessage(), conditions().forReason(problem.reason(), problem.userMessage()))
                .build();
    }

    /** Returns whether a failure means a missing store feature rather than missing permission or space. */
    private static boolean isStoreFeature(Check check) {
        return switch (check) {
            case PINNED_READ, CREATE_ONLY, CREATE_ONLY_PARTS, CHECKSUM -> true;
            case PUT, HEAD, READ, LIST, DELETE, CLOCK, VERSIONING, OBJECT_LOCK, LIFECYCLE, PUBLIC_ACCESS -> false;
        };
    }

    private EtcdBackupDestinationStatusBuilder status(String message, List<Condition> conditions) {
        Stream<Condition> policies =
                conditions().before().stream().filter(one -> one.type().equals(Condition.POLICIES_ENFORCED));
        return EtcdBackupDestinationStatusBuilder.builder()
                .observedGeneration(destination.getMetadata().getGeneration())
                .conditions(Stream.concat(conditions.stream(), policies).toList())
                .message(StatusText.truncate(message))
                .location(StoreFactory.location(destination.getSpec()))
                .discovery(discovery());
    }

    /** Keeps discovery's part of the status while discovery is enabled. */
    private @Nullable DiscoveryReport discovery() {
        return destination.getStatus() == null || destination.getSpec().discovery() == null
                ? null
                : destination.getStatus().discovery();
    }

    private Conditions conditions() {
        List<Condition> before = destination.getStatus() == null
                ? List.of()
                : destination.getStatus().conditions();
        return new Conditions(before, destination.getMetadata().getGeneration(), time);
    }

    private static List<StoreProbe.Finding> with(StoreProbe probe, StoreProbe.Verdict verdict) {
        return probe.findings().stream()
                .filter(finding -> finding.verdict() == verdict)
                .toList();
    }

    private static String describe(List<StoreProbe.Finding> findings) {
        return StatusText.grouped(findings, finding -> checkName(finding.check()), finding -> ": " + finding.detail());
    }

    private List<Finding> findings(StoreProbe probe) {
        Stream<Finding> probed = probe.findings().stream()
                .map(finding -> new Finding(
                        checkName(finding.check()),
                        switch (finding.verdict()) {
                            case GOOD -> Verdict.GOOD;
                            case WARNING -> Verdict.WARNING;
                            case BAD -> Verdict.BAD;
                            case UNKNOWN -> Verdict.UNKNOWN;
                        },
                        StatusText.truncate(finding.detail())));
        return Stream.concat(probed, DestinationExposure.of(destination).findings().stream())
                .toList();
    }

    /** Converts {@code CREATE_ONLY} to {@code CreateOnly}. */
    private static String checkName(Check check) {
        return Arrays.stream(check.name().split("_"))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }
}
