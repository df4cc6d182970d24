package dev.rekindle.controller.restore.preflight;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.InjectionWay;
import dev.rekindle.api.restore.KeyDifference;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.api.restore.PreflightReport;
import dev.rekindle.api.restore.Role;
import dev.rekindle.controller.kube.Pages;
import dev.rekindle.controller.kube.RestrictedPod;
import dev.rekindle.controller.restore.preflight.LivingEtcd.Keys;
import dev.rekindle.controller.restore.run.LocalizeContainer.LocalizeImages;
import dev.rekindle.controller.restore.run.TemplateInjection.TemplateTrial;
import dev.rekindle.controller.restore.source.ChosenSnapshot;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.source.SnapshotSources;
import dev.rekindle.controller.restore.target.PodShape.QuorumProbe;
import dev.rekindle.controller.restore.target.TargetFacts;
import dev.rekindle.controller.restore.target.Targets;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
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
    private static final Duration SECRETS_COME = Duration.ofSeconds(30);

    private final KubernetesClient client;
    private final SnapshotSources sources;
    private final Targets targets;
    private final AdmissionProbe injection;
    private final TemplateChecks template;
    private final LivingEtcd living;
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
            LivingEtcd living,
            InstantSource clock) {
        this.client = client;
        this.sources = sources;
        this.targets = targets;
        this.injection = new AdmissionProbe(client);
        this.template = new TemplateChecks(new TemplateTrial(client, images));
        this.living = living;
        this.secrets = new LoginSecrets(client);
        this.keys = new KeyComparison(client, living);
        this.clock = clock;
    }

    /** Runs the checks once. A check that cannot be completed is reported as an obstacle, not thrown. */
    public Verdict look(EtcdRestore restore) {
        var findings = new Findings();
        Optional<TargetFacts> target = asked("target", findings, () -> targets.observe(restore));
        Optional<Verdict> busy =
                asked("target", findings, () -> busy(restore, target)).flatMap(one -> one);
        if (busy.isPresent()) {
            return busy.get();
        }
        Optional<EtcdState> replaced =
                target.flatMap(facts -> living.progress(restore, facts).state());
        Optional<ChosenSnapshot> chosen = asked("source", findings, () -> sources.choose(restore, replaced));
        Optional<String> notAdmitted = admission(restore, findings);
        target.ifPresent(facts -> {
            asked(
                            "target",
                            findings,
                            () -> RestrictedPod.usersAreAssigned(
                                    client, facts.reference().namespace()))
                    .ifPresent(assigned -> TargetChecks.look(facts, assigned, findings));
            DataChecks.look(restore.getSpec(), facts, keys(restore, facts), findings);
            if (notAdmitted.isPresent()) {
                asked("target", findings, () -> byTemplate(restore, facts, notAdmitted.get(), findings));
            } else {
                deadlock(facts).ifPresent(findings::warn);
            }
        });
        chosen.ifPresent(snapshot -> snapshot.warnings().forEach(findings::warn));
        if (target.isPresent() && chosen.isPresent()) {
            new SnapshotChecks(
                            restore.getSpec(),
                            chosen.get(),
                            target.get(),
                            living.version(restore, target.get()),
                            findings)
                    .run();
        }
        asked("login", findings, () -> login(restore, chosen, target, findings));
        if (replaced.isEmpty() && findings.isEmpty() && target.isPresent()) {
            LivingEtcd.Progress now = living.progress(restore, target.get());
            if (now.state().isPresent()) {
                // The login Secret appeared in the meantime. The revision bump depends on etcd's current revision.
                return new Verdict.Waiting(
                        Reason.PENDING,
                        "etcd has just started to respond; repeating the preflight",
                        OptionalInt.empty());
            }
            if (now.silent()) {
                findings.warn("the running etcd does not report its revision, so the revision bump is based on"
                        + " the EtcdBackups and EtcdRestores of this namespace; if they were deleted, restart"
                        + " every client that watches");
            }
        }
        return verdict(
                restore,
                findings,
                chosen,
                target,
                notAdmitted.isPresent() ? InjectionWay.TEMPLATE : InjectionWay.ADMISSION);
    }

    /** Checks admission. Returns why the API server cannot mutate pods; empty if it can, or if the check failed. */
    private Optional<String> admission(EtcdRestore restore, Findings findings) {
        Optional<AdmissionProbe.Answer> answer = asked(
                "admission",
                findings,
                () -> injection.look(restore.getMetadata().getNamespace()));
        answer.map(AdmissionProbe.Answer::obstacles).ifPresent(findings::addAll);
        return answer.flatMap(AdmissionProbe.Answer::notAdmitted);
    }

    private boolean byTemplate(EtcdRestore restore, TargetFacts target, String notAdmitted, Findings findings) {
        template.look(restore, target, notAdmitted, findings);
        return true;
    }

    private boolean login(
            EtcdRestore restore, Optional<ChosenSnapshot> chosen, Optional<TargetFacts> target, Findings findings)
            throws ProblemException {
        LoginChecks.run(secrets, sources, restore, chosen, target, clock.instant(), findings);
        return true;
    }

    /** Queries the members only if existing data would block the restore. */
    private Map<String, Keys> keys(EtcdRestore restore, TargetFacts target) {
        return switch (restore.getSpec().existingData()) {
            case REFUSE -> living.keys(restore, target);
            case ARCHIVE -> Map.of();
        };
    }

    private Verdict verdict(
            EtcdRestore restore,
            Findings findings,
            Optional<ChosenSnapshot> chosen,
            Optional<TargetFacts> target,
            InjectionWay way) {
        List<PodRole> roles = target.map(TargetFacts::roles).orElseGet(List::of);
        if (findings.isEmpty() && chosen.isPresent() && target.isPresent()) {
            Optional<KeyDifference> difference = keys.compare(restore, target.get(), chosen.get());
            return new Verdict.Clear(
                    findings.report(clock.instant(), roles, way, difference), chosen.get(), target.get());
        }
        if (findings.needPerson() || (findings.lackSecret() && isLateDryRun(restore))) {
            return new Verdict.Refused(findings.report(clock.instant(), roles, way, Optional.empty()));
        }
        return new Verdict.Waiting(findings.first().orElse(Reason.PENDING), findings.sentences(), OptionalInt.empty());
    }

    /**
     * Returns true if a dry run should stop waiting for a missing Secret and report it. A real restore keeps waiting.
     */
    private boolean isLateDryRun(EtcdRestore restore) {
        return Boolean.TRUE.equals(restore.getSpec().dryRun())
                && Instant.parse(restore.getMetadata().getCreationTimestamp())
                        .plus(SECRETS_COME)
                        .isBefore(clock.instant());
    }

    /** A check whose failure becomes an obstacle. */
    private interface Question<T> {
        T ask() throws ProblemException;
    }

    private static <T> Optional<T> asked(String where, Findings findings, Question<T> question) {
        try {
            return Optional.of(question.ask());
        } catch (ProblemException e) {
            findings.add(where, e);
        } catch (KubernetesClientException e) {
            findings.add(where, Problems.of(e, Reason.INTERNAL));
        }
        return Optional.empty();
    }

    private Optional<Verdict> busy(EtcdRestore restore, Optional<TargetFacts> target) {
        List<EtcdRestore> before = new Queue(Pages.of(client.resources(EtcdRestore.class)
                                .inNamespace(restore.getMetadata().getNamespace()))
                        .filter(Queue::mayHoldUp)
                        .toList())
                .before(restore, target.flatMap(TargetFacts::lock));
        if (before.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Verdict.Waiting(
                Reason.TARGET_BUSY,
                Targets.reference(restore).text() + " is busy: EtcdRestore/"
                        + before.getFirst().getMetadata().getName() + " is ahead in the queue"
                        + (before.size() == 1 ? "" : ", with " + (before.size() - 1) + " more")
                        + "; wait for it, or cancel it",
                OptionalInt.of(before.size())));
    }

    /** Warns if the pods start in order and a probe needs a quorum, because they are then created twice. */
    private static Optional<String> deadlock(TargetFacts target) {
        long members = target.roles().stream()
                .filter(role -> role.role() == Role.MEMBER)
                .count();
        List<QuorumProbe> probes = target.deadlockedBy(members);
        return probes.isEmpty()
                ? Optional.empty()
                : Optional.of("the pods of " + target.reference().text()
                        + " start one at a time, and the first is never ready without the others ("
                        + probes.stream().map(QuorumProbe::text).collect(Collectors.joining(", "))
                        + "); they start without that probe and, once the restored members are verified, are recreated with it, one"
                        + " at a time");
    }

    /** The result of a preflight. */
    public sealed interface Verdict {

        /** The restore can start. */
        record Clear(PreflightReport report, ChosenSnapshot snapshot, TargetFacts target) implements Verdict {}

        /**
         * All obstacles are temporary; run the preflight again later.
         *
         * @param queuePosition the number of restores ahead of this one; empty if it waits for something else
         */
        record Waiting(Reason reason, String message, OptionalInt queuePosition) implements Verdict {}

        /** At least one obstacle needs action from the user. */
        record Refused(PreflightReport report) implements Verdict {}
    }
}
