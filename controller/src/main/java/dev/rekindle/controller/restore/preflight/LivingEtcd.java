package dev.rekindle.controller.restore.preflight;

import com.google.protobuf.ByteString;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.backup.etcd.EtcdConnection;
import dev.rekindle.backup.etcd.EtcdException;
import dev.rekindle.backup.etcd.MemberStatus;
import dev.rekindle.backup.etcd.RangeQuery;
import dev.rekindle.controller.restore.run.MemberEtcd;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.target.DataVolume.DataMount;
import dev.rekindle.controller.restore.target.TargetFacts;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.snapshot.EtcdMinor;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/** Queries the running members of a target. Read-only and thread-safe. */
public final class LivingEtcd {
    private final MemberEtcd etcd;

    /** Whether a member holds data. */
    sealed interface Keys {
        /** No key was ever written to it. */
        record None() implements Keys {}

        /** The member has keys, or had some. */
        record Written(long revision) implements Keys {}

        /**
         * The member did not respond.
         *
         * @param why a clause for the user
         */
        record Unseen(String why) implements Keys {}
    }

    public LivingEtcd(MemberEtcd etcd) {
        this.etcd = etcd;
    }

    /** Returns whether each pod of the target holds data, by pod name. */
    Map<String, Keys> keys(EtcdRestore restore, TargetFacts target) {
        var said = new TreeMap<String, Keys>();
        target.pods().forEach(pod -> said.put(pod.getMetadata().getName(), keys(restore, target, pod)));
        return said;
    }

    private Keys keys(EtcdRestore restore, TargetFacts target, Pod pod) {
        if (!isRunning(pod)) {
            return new Keys.Unseen("it is not running");
        }
        try {
            return etcd.ask(restore, target, pod, LivingEtcd::keys);
        } catch (EtcdException e) {
            return new Keys.Unseen(String.valueOf(e.getMessage()));
        } catch (ProblemException e) {
            return new Keys.Unseen(e.sentence());
        }
    }

    /**
     * Checks one member. etcd starts at revision 1 and every write raises it. The count is a linearizable read, so a
     * lagging member is not mistaken for an empty one.
     */
    private static Keys keys(EtcdConnection member) throws EtcdException {
        MemberStatus status = member.maintenance().status();
        if (status.revision() > 1) {
            return new Keys.Written(status.revision());
        }
        long count = member.kv()
                .range(RangeQuery.prefix(ByteString.EMPTY).countOnly())
                .count();
        return count == 0
                ? new Keys.None()
                : new Keys.Written(member.maintenance().status().revision());
    }

    /**
     * The current revision of the target.
     *
     * @param state of the most advanced member; empty if none responds or no key was ever written
     * @param silent true if members are running but none responds
     */
    record Progress(Optional<EtcdState> state, boolean silent) {}

    /** Queries all members in parallel, because one that hangs can take half a minute. */
    Progress progress(EtcdRestore restore, TargetFacts target) {
        List<Future<MemberStatus>> answers;
        try (ExecutorService asking = Executors.newVirtualThreadPerTaskExecutor()) {
            answers = target.pods().stream()
                    .filter(LivingEtcd::isRunning)
                    .map(pod -> asking.submit(() -> status(restore, target, pod)))
                    .toList();
        }
        List<MemberStatus> said = answers.stream()
                .filter(answer -> answer.state() == Future.State.SUCCESS)
                .map(Future::resultNow)
                .toList();
        return new Progress(
                said.stream()
                        .filter(status -> status.revision() > 1)
                        .max(Comparator.comparingLong(MemberStatus::revision))
                        .map(status -> new EtcdState(Long.toHexString(status.clusterId()), status.revision())),
                said.isEmpty() && !answers.isEmpty());
    }

    private MemberStatus status(EtcdRestore restore, TargetFacts target, Pod pod)
            throws EtcdException, ProblemException {
        return etcd.ask(restore, target, pod, member -> member.maintenance().status());
    }

    /**
     * Queries the members in turn until one responds or the timeout expires.
     *
     * @param unanswered builds the result from the last member's error
     */
    <T> T first(
            EtcdRestore restore,
            TargetFacts target,
            Duration patience,
            MemberEtcd.Question<T> question,
            Function<String, T> unanswered) {
        long begun = System.nanoTime();
        String why = "no member is running";
        for (Pod pod : target.pods()) {
            if (isRunning(pod) && System.nanoTime() - begun < patience.toNanos()) {
                try {
                    return etcd.ask(restore, target, pod, question);
                } catch (EtcdException e) {
                    why = String.valueOf(e.getMessage());
                } catch (ProblemException e) {
                    why = e.sentence();
                }
            }
        }
        return unanswered.apply(why);
    }

    /**
     * Returns the etcd version that will start, from the image tag or else from a member that runs the same image.
     * Empty if neither shows it.
     */
    public Optional<EtcdMinor> version(EtcdRestore restore, TargetFacts target) {
        Optional<EtcdMinor> tagged = target.image().flatMap(EtcdMinor::ofImage);
        return tagged.isPresent()
                ? tagged
                : target.pods().stream()
                        .filter(pod -> isRunning(pod) && runsImage(pod, target))
                        .flatMap(pod -> told(restore, target, pod).stream())
                        .findFirst();
    }

    private Optional<EtcdMinor> told(EtcdRestore restore, TargetFacts target, Pod pod) {
        try {
            return EtcdMinor.parse(status(restore, target, pod).version());
        } catch (EtcdException | ProblemException silent) {
            // Another member may respond. If none does, the report warns that the version is unknown.
            return Optional.empty();
        }
    }

    private static boolean runsImage(Pod pod, TargetFacts target) {
        return DataMount.container(pod, target.container())
                .map(Container::getImage)
                .equals(target.image());
    }

    private static boolean isRunning(Pod pod) {
        return pod.getMetadata().getDeletionTimestamp() == null
                && pod.getStatus() != null
                && pod.getStatus().getPodIP() != null
                && "Running".equals(pod.getStatus().getPhase());
    }
}
