package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.ExistingData;
import dev.rekindle.api.restore.PodRole;
import dev.rekindle.controller.restore.run.PodRemoval.Haste;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Cleans up after a failed or cancelled restore and reports the state of the target. If an in-place restore changed no
 * volume, the pods are recreated without the init container and serve the old data again.
 */
final class Ending {
    private final ClusterGuard guard;
    private final Handshake handshake;
    private final PodRemoval removal;
    private final Release release;

    Ending(ClusterGuard guard, Handshake handshake, PodRemoval removal, Release release) {
        this.guard = guard;
        this.handshake = handshake;
        this.removal = removal;
        this.release = release;
    }

    /** Returns a description of the target's final state, or empty while the cleanup has to wait. */
    Optional<String> take(Run run) {
        List<MemberNews> news = run.news();
        boolean restored = news.stream().anyMatch(one -> one.isRestored() && one.isDone());
        if (restored && ClusterGuard.isWanted(run) && !guard.stands(run.target())) {
            guard.ensure(run.target(), Optional.empty());
        }
        release.injection(run.restore());
        List<MemberNews> injected =
                news.stream().filter(one -> one.pod().isPresent()).toList();
        if (injected.stream()
                .anyMatch(one -> one.pod().filter(InjectedPod::isRunning).isPresent())) {
            return Optional.empty();
        }
        boolean changed = injected.stream().anyMatch(MemberNews::isDone);
        if (!injected.isEmpty() && !changed && isInPlace(run)) {
            if (!handshake.isForgotten(run.target().shape(), InjectionOrder.probe(run.target()), run.token())) {
                return Optional.empty();
            }
            injected.forEach(one -> removal.remove(one.pod().orElseThrow(), Haste.ORDERLY));
        }
        String state = state(run, injected, changed);
        release.lock(run.restore(), run.target().reference());
        return Optional.of(state);
    }

    private static boolean isInPlace(Run run) {
        return run.restore().getSpec().existingData() == ExistingData.ARCHIVE && !Locking.comesLater(run.restore());
    }

    private static String state(Run run, List<MemberNews> injected, boolean changed) {
        String target = run.target().reference().text();
        if (run.attempts() == 0) {
            return target + " was not touched";
        }
        String archives = ReturnInstructions.archives(
                run, run.roles().stream().map(PodRole::pod).toList());
        if (changed || !archives.isEmpty()) {
            String done = injected.stream()
                    .filter(MemberNews::isDone)
                    .map(one -> one.role().pod())
                    .collect(Collectors.joining(", "));
            return target + ": " + (done.isEmpty() ? "none" : done) + " of "
                    + run.roles().size()
                    + " members finished the init container; the others were not restored"
                    + archives
                    + Renewing.left(run);
        }
        if (isInPlace(run)) {
            return target + ": no pod reported a change to its volume; " + ReturnInstructions.unchanged(run);
        }
        return injected.isEmpty()
                ? target + ": none of its pods had been created"
                : target
                        + ": its pods do not start etcd, and none reported a change to its volume; delete them to let it start"
                        + " empty, or create another EtcdRestore";
    }

    /** The reason that a condition has in words. */
    static Reason reason(StatusDraft draft) {
        String text = draft.build().conditions().isEmpty()
                ? ""
                : draft.build().conditions().getFirst().reason();
        return List.of(Reason.values()).stream()
                .filter(reason -> reason.toString().equals(text))
                .findFirst()
                .orElse(Reason.INTERNAL);
    }
}
