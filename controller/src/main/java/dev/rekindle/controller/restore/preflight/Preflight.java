package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.EtcdRestoreStatus;
import dev.rekindle.api.restore.InjectionWay;
import dev.rekindle.api.restore.KeyDifference;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.RestorePhase;
import dev.rekindle.api.restore.Role;
import dev.rekindle.controller.admission.AdmissionPolicies;
import dev.rekindle.controller.kube.PagedList;
import dev.rekindle.controller.kube.RestrictedPod;
import dev.rekindle.controller.restore.injection.LocalizeContainer.LocalizeImages;
import dev.rekindle.controller.restore.injection.TemplateInjection.TemplateDryRun;
import dev.rekindle.controller.restore.preflight.LoginChecks.LoginSecrets;
import dev.rekindle.controller.restore.preflight.RunningEtcdProbe.KeyspaceState;
import dev.rekindle.controller.restore.preflight.TargetChecks.DataChecks;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.source.SnapshotSources;
import dev.rekindle.controller.restore.target.ExpectedPod.QuorumProbe;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.restore.target.Targets.RestoreLock;
import dev.rekindle.controller.restore.target.Targets.TargetReference;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * Runs all checks before a restore and reports every obstacle at once. It sends only reads and dry runs, so a dry run
 * and a real restore get the same result. Thread-safe.
 */
public final class Preflight {
    /** How long a dry run waits for a Secret, which may be applied just after it. */
    private static final Duration SECRET_GRACE_PERIOD = Duration.ofSeconds(30);

    private final KubernetesClient client;
    private final SnapshotSources sources;
    private final Targets targets;
    private final AdmissionProbe injection;
    private final TemplateChecks template;
    private final RunningEtcdProbe probe;
    private final LoginSecrets secrets;
    private final KeyComparison keys;
    private final InstantSource clock;

    /**
     * Creates a preflight. The caller owns the client.
     *
     * @param images of the init container, for StatefulSet templates; empty if none are configured
     */
    public Preflight(
            KubernetesClient client,
            Optional<LocalizeImages> images,
            SnapshotSources sources,
            Targets targets,
            RunningEtcdProbe probe,
            InstantSource clock) {
        this.client = client;
        this.sources = sources;
        this.targets = targets;
        this.injection = new AdmissionProbe(client);
        this.template = new TemplateChecks(new TemplateDryRun(client, images));
        this.probe = probe;
        this.secrets = new LoginSecrets(client);
        this.keys = new KeyComparison(client, probe);
        this.clock = clock;
    }

    /** Runs the checks once. A check that cannot be completed is reported as an obstacle, not thrown. */
    public PreflightResult run(EtcdRestore restore) {
        var findings = new PreflightFindings();
        Optional<ObservedTarget> target = attempt("target", findings, () -> targets.observe(restore));
        Optional<PreflightResult> busy =
                attempt("target", findings, () -> busy(restore, target)).flatMap(one -> one);
        if (busy.isPresent()) {
            return busy.get();
        }
        Optional<EtcdState> replaced =
                target.flatMap(facts -> probe.currentRevision(restore, facts).state());
        Optional<ChosenSnapshot> chosen = attempt("source", findings, () -> sources.choose(restore, replaced));
        Optional<String> whyNoMutation = checkAdmission(restore, findings);
        attempt("admission", findings, () -> {
            AdmissionPolicies.requireFor(client, restore.getSpec());
            return true;
        });
        target.ifPresent(facts -> {
            attempt(
                            "target",
                            findings,
                            () -> RestrictedPod.usersAreAssigned(
                                    client, facts.reference().namespace()))
                    .ifPresent(assigned -> TargetChecks.run(facts, assigned, findings));
            new EntrypointChecks(facts, findings).run(() -> replaced.isPresent() && probe.hasLeader(restore, facts));
            findings.addOptions(new InitContainerOptions(facts, findings).choose(() -> probe.members(restore, facts)));
            DataChecks.run(restore.getSpec(), facts, keys(restore, facts), findings);
            attempt("clients", findings, () -> {
                new OwnerChecks(client, restore, facts, findings).run();
                return true;
            });
            if (whyNoMutation.isPresent()) {
                attempt("target", findings, () -> checkTemplate(restore, facts, whyNoMutation.get(), findings));
            } else {
                probeWarning(facts).ifPresent(findings::warn);
            }
        });
        chosen.ifPresent(snapshot -> snapshot.warnings().forEach(findings::warn));
        if (target.isPresent() && chosen.isPresent()) {
            new SnapshotChecks(
                            restore.getSpec(),
                            chosen.get(),
                            target.get(),
                            probe.version(restore, target.get()),
                            findings)
                    .run();
        }
        attempt("login", findings, () -> checkLogin(restore, chosen, target, findings));
        if (replaced.isEmpty() && findings.isEmpty() && target.isPresent()) {
            RunningEtcdProbe.CurrentRevision now = probe.currentRevision(restore, target.get());
            if (now.state().isPresent()) {
                // The login Secret appeared in the meantime. The revision bump depends on etcd's current revision.
                return new PreflightResult.Waiting(
                        Reason.PENDING,
                        "etcd has just started to respond; repeating the preflight",
                        OptionalInt.empty());
            }
            if (now.unresponsive()) {
                findings.warn("the running etcd does not report its revision, so the revision bump is based on"
                        + " the EtcdBackups and EtcdRestores of this namespace; if they were deleted, restart"
                        + " every client that watches");
            }
        }
        return result(
                restore,
                findings,
                chosen,
                target,
                whyNoMutation.isPresent() ? InjectionWay.TEMPLATE : InjectionWay.ADMISSION);
    }

    /** Checks admission. Returns why the API server cannot mutate pods; empty if it can, or if the check failed. */
    private Optional<String> checkAdmission(EtcdRestore restore, PreflightFindings findings) {
        Optional<AdmissionProbe.AdmissionResult> answer = attempt(
                "admission",
                findings,
                () -> injection.check(restore.getMetadata().getNamespace()));
        answer.map(AdmissionProbe.AdmissionResult::obstacles).ifPresent(findings::addAll);
        return answer.flatMap(AdmissionProbe.AdmissionResult::whyNoMutation);
    }

    private boolean checkTemplate(
            EtcdRestore restore, ObservedTarget target, String whyNoMutation, PreflightFindings findings) {
        template.run(restore, target, whyNoMutation, findings);
        return true;
    }

    private boolean checkLogin(
            EtcdRestore restore,
            Optional<ChosenSnapshot> chosen,
            Optional<ObservedTarget> target,
            PreflightFindings findings)
            throws ProblemException {
        LoginChecks.run(secrets, sources, restore, chosen, target, clock.instant(), findings);
        return true;
    }

    /** Queries the members only if existing data would block the restore. */
    private Map<String, KeyspaceState> keys(EtcdRestore restore, ObservedTarget target) {
        return switch (restore.getSpec().existingData()) {
            case REFUSE -> probe.keys(restore, target);
            case ARCHIVE -> Map.of();
        };
    }

    private PreflightResult result(
            EtcdRestore restore,
            PreflightFindings findings,
            Optional<ChosenSnapshot> chosen,
            Optional<ObservedTarget> target,
            InjectionWay way) {
        List<PodRole> roles = target.map(ObservedTarget::roles).orElseGet(List::of);
        if (findings.isEmpty() && chosen.isPresent() && target.isPresent()) {
            Optional<KeyDifference> difference = keys.compare(restore, target.get(), chosen.get());
            return new PreflightResult.Clear(
                    findings.report(clock.instant(), roles, way, difference), chosen.get(), target.get());
        }
        if (findings.needsUserAction() || (findings.hasMissingSecret() && isLateDryRun(restore))) {
            return new PreflightResult.Refused(findings.report(clock.instant(), roles, way, Optional.empty()));
        }
        return new PreflightResult.Waiting(
                findings.firstReason().orElse(Reason.PENDING), findings.joinedMessages(), OptionalInt.empty());
    }

    /**
     * Returns true if a dry run should stop waiting for a missing Secret and report it. A real restore keeps waiting.
     */
    private boolean isLateDryRun(EtcdRestore restore) {
        return Boolean.TRUE.equals(restore.getSpec().dryRun())
                && Instant.parse(restore.getMetadata().getCreationTimestamp())
                        .plus(SECRET_GRACE_PERIOD)
                        .isBefore(clock.instant());
    }

    /** A check whose failure becomes an obstacle. */
    private interface FallibleCheck<T> {
        T run() throws ProblemException;
    }

    private static <T> Optional<T> attempt(String where, PreflightFindings findings, FallibleCheck<T> check) {
        try {
            return Optional.of(check.run());
        } catch (ProblemException e) {
            findings.add(where, e);
        } catch (KubernetesClientException e) {
            findings.add(where, Problems.of(e, Reason.INTERNAL));
        }
        return Optional.empty();
    }

    private Optional<PreflightResult> busy(EtcdRestore restore, Optional<ObservedTarget> target) {
        List<EtcdRestore> before = new RestoreQueue(PagedList.of(client.resources(EtcdRestore.class)
                                .inNamespace(restore.getMetadata().getNamespace()))
                        .filter(RestoreQueue::mayBlock)
                        .toList())
                .aheadOf(restore, target.flatMap(ObservedTarget::lock));
        if (before.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new PreflightResult.Waiting(
                Reason.TARGET_BUSY,
                Targets.reference(restore).text() + " is busy: EtcdRestore/"
                        + before.getFirst().getMetadata().getName() + " is ahead in the queue"
                        + (before.size() == 1 ? "" : ", with " + (before.size() - 1) + " more")
                        + "; wait for it, or cancel it",
                OptionalInt.of(before.size())));
    }

    /** Warns if the pods start in order and a probe needs a quorum, because they are then created twice. */
    private static Optional<String> probeWarning(ObservedTarget target) {
        long members = target.roles().stream()
                .filter(role -> role.role() == Role.MEMBER)
                .count();
        List<QuorumProbe> probes = target.deadlockingProbes(members);
        return probes.isEmpty()
                ? Optional.empty()
                : Optional.of("the pods of " + target.reference().text()
                        + " start one at a time, and the first is never ready without the others ("
                        + probes.stream().map(QuorumProbe::text).collect(Collectors.joining(", "))
                        + "); they start without that probe and, once the restored members are verified, are recreated with it, one"
                        + " at a time");
    }

    /** The result of a preflight. */
    public sealed interface PreflightResult {

        /** The restore can start. */
        record Clear(PreflightReport report, ChosenSnapshot snapshot, ObservedTarget target)
                implements PreflightResult {}

        /**
         * All obstacles are temporary; run the preflight again later.
         *
         * @param queuePosition the number of restores ahead of this one; empty if it waits for something else
         */
        record Waiting(Reason reason, String message, OptionalInt queuePosition) implements PreflightResult {}

        /** At least one obstacle needs action from the user. */
        record Refused(PreflightReport report) implements PreflightResult {}
    }

    /**
     * Orders the restores of a target: first the lock holder, then the unfinished ones by age. Dry runs wait in the queue
     * but block no other restore.
     */
    static final class RestoreQueue {
        private static final Comparator<EtcdRestore> OLDEST_FIRST = Comparator.comparing(
                        (EtcdRestore restore) -> restore.getMetadata().getCreationTimestamp())
                .thenComparing(restore -> restore.getMetadata().getName());

        private final List<EtcdRestore> restores;

        /**
         * Creates the queue of a namespace.
         *
         * @param restores all of them, or only those that pass {@link #mayBlock}
         */
        RestoreQueue(List<EtcdRestore> restores) {
            this.restores = List.copyOf(restores);
        }

        /** Returns true if another restore may have to wait for this one. */
        static boolean mayBlock(EtcdRestore restore) {
            return !isFinished(restore) && !isDryRun(restore) && !waitsForSecret(restore);
        }

        /** Returns true if the restore waits for a Secret. It holds no lock yet, and the wait can last half an hour. */
        private static boolean waitsForSecret(EtcdRestore restore) {
            EtcdRestoreStatus status = restore.getStatus();
            return status != null
                    && status.token() == null
                    && status.phase() == RestorePhase.WAITING
                    && status.conditions().stream()
                            .anyMatch(condition -> condition.reason().equals(Reason.SECRET_NOT_FOUND.toString()));
        }

        /**
         * Returns the restores ahead of this one, in order.
         *
         * @param lock the target's lock annotation; ignored if its restore has finished or does not exist
         */
        List<EtcdRestore> aheadOf(EtcdRestore restore, Optional<String> lock) {
            TargetReference target = Targets.reference(restore);
            Optional<String> holder = lock.flatMap(RestoreLock::parse).map(RestoreLock::uid);
            Comparator<EtcdRestore> order = Comparator.<EtcdRestore, Boolean>comparing(
                            one -> !holder.equals(Optional.of(one.getMetadata().getUid())))
                    .thenComparing(OLDEST_FIRST);
            return restores.stream()
                    .filter(other -> !other.getMetadata()
                            .getUid()
                            .equals(restore.getMetadata().getUid()))
                    .filter(other -> Targets.reference(other).equals(target))
                    .filter(RestoreQueue::mayBlock)
                    .filter(other -> order.compare(other, restore) < 0)
                    .sorted(order)
                    .toList();
        }

        private static boolean isFinished(EtcdRestore restore) {
            return restore.getStatus() != null
                    && Boolean.TRUE.equals(restore.getStatus().terminal());
        }

        private static boolean isDryRun(EtcdRestore restore) {
            return Boolean.TRUE.equals(restore.getSpec().dryRun());
        }
    }
}
