package dev.rekindle.controller.restore.preflight;

import com.google.protobuf.ByteString;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.state.MemberConnector;
import dev.rekindle.controller.restore.target.DataVolume.DataMount;
import dev.rekindle.controller.restore.target.ObservedTarget;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.etcd.EtcdConnection;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.etcd.MemberList;
import dev.rekindle.etcd.MemberStatus;
import dev.rekindle.etcd.RangeQuery;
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
public final class RunningEtcdProbe {
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(30);

    private final MemberConnector etcd;

    /** Whether a member holds data. */
    sealed interface KeyspaceState {
        /** No key was ever written to it. */
        record None() implements KeyspaceState {}

        /** The member has keys, or had some. */
        record Written(long revision) implements KeyspaceState {}

        /**
         * The member did not respond.
         *
         * @param why a clause for the user
         */
        record Unchecked(String why) implements KeyspaceState {}
    }

    public RunningEtcdProbe(MemberConnector etcd) {
        this.etcd = etcd;
    }

    /** Returns whether each pod of the target holds data, by pod name. */
    Map<String, KeyspaceState> keys(EtcdRestore restore, ObservedTarget target) {
        var results = new TreeMap<String, KeyspaceState>();
        target.pods().forEach(pod -> results.put(target.memberOf(pod), keys(restore, target, pod)));
        return results;
    }

    private KeyspaceState keys(EtcdRestore restore, ObservedTarget target, Pod pod) {
        if (!isRunning(pod)) {
            return new KeyspaceState.Unchecked("it is not running");
        }
        try {
            return etcd.call(restore, target, pod, RunningEtcdProbe::keys);
        } catch (EtcdException e) {
            return new KeyspaceState.Unchecked(String.valueOf(e.getMessage()));
        } catch (ProblemException e) {
            return new KeyspaceState.Unchecked(e.userMessage());
        }
    }

    /**
     * Checks one member. etcd starts at revision 1 and every write raises it. The count is a linearizable read, so a
     * lagging member is not mistaken for an empty one.
     */
    private static KeyspaceState keys(EtcdConnection member) throws EtcdException {
        MemberStatus status = member.maintenance().status();
        if (status.revision() > 1) {
            return new KeyspaceState.Written(status.revision());
        }
        long count = member.kv()
                .range(RangeQuery.prefix(ByteString.EMPTY).countOnly())
                .count();
        return count == 0
                ? new KeyspaceState.None()
                : new KeyspaceState.Written(member.maintenance().status().revision());
    }

    /**
     * The current revision of the target.
     *
     * @param state of the most advanced member; empty if none responds or no key was ever written
     * @param unresponsive true if members are running but none responds
     */
    record CurrentRevision(Optional<EtcdState> state, boolean unresponsive) {}

    /** Queries all members in parallel, because one that hangs can take half a minute. */
    CurrentRevision currentRevision(EtcdRestore restore, ObservedTarget target) {
        List<Future<MemberStatus>> answers;
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            answers = target.pods().stream()
                    .filter(RunningEtcdProbe::isRunning)
                    .map(pod -> executor.submit(() -> status(restore, target, pod)))
                    .toList();
        }
        List<MemberStatus> results = answers.stream()
                .filter(answer -> answer.state() == Future.State.SUCCESS)
                .map(Future::resultNow)
                .toList();
        return new CurrentRevision(
                results.stream()
                        .filter(status -> status.revision() > 1)
                        .max(Comparator.comparingLong(MemberStatus::revision))
                        .map(status -> new EtcdState(Long.toHexString(status.clusterId()), status.revision())),
                results.isEmpty() && !answers.isEmpty());
    }

    private MemberStatus status(EtcdRestore restore, ObservedTarget target, Pod pod)
            throws EtcdException, ProblemException {
        return etcd.call(restore, target, pod, member -> member.maintenance().status());
    }

    /** Returns whether the first member that responds knows a leader. */
    boolean hasLeader(EtcdRestore restore, ObservedTarget target) {
        return queryAnyMember(
                restore,
                target,
                QUERY_TIMEOUT,
                member -> member.maintenance().status().leader() != 0,
                _ -> false);
    }

    /** Returns the member list of the first member that responds. */
    Optional<MemberList> members(EtcdRestore restore, ObservedTarget target) {
        return queryAnyMember(
                restore,
                target,
                QUERY_TIMEOUT,
                member -> Optional.of(member.maintenance().members()),
                _ -> Optional.empty());
    }

    /** * Queries the members in turn until one responds or the timeout expires.
     *
     * @param unanswered builds the result from the last member's error
     */
    <T> T queryAnyMember(
            EtcdRestore restore,
            ObservedTarget target,
            Duration timeout,
            MemberConnector.MemberCall<T> question,
            Function<String, T> unanswered) {
        long start = System.nanoTime();
        String why = "no member is running";
        for (Pod pod : target.pods()) {
            if (isRunning(pod) && System.nanoTime() - start < timeout.toNanos()) {
                try {
                    return etcd.call(restore, target, pod, question);
                } catch (EtcdException e) {
                    why = String.valueOf(e.getMessage());
                } catch (ProblemException e) {
                    why = e.userMessage();
                }
            }
        }
        return unanswered.apply(why);
    }

    /**
     * Returns the etcd version that will start, from the image tag or else from a member that runs the same image.
     * Empty if neither shows it.
     */
    public Optional<EtcdMinor> version(EtcdRestore restore, ObservedTarget target) {
        Optional<EtcdMinor> tagged = target.image().flatMap(EtcdMinor::ofImage);
        return tagged.isPresent()
                ? tagged
                : target.pods().stream()
                        .filter(pod -> isRunning(pod) && runsImage(pod, target))
                        .flatMap(pod -> reportedVersion(restore, target, pod).stream())
                        .findFirst();
    }

    private Optional<EtcdMinor> reportedVersion(EtcdRestore restore, ObservedTarget target, Pod pod) {
        try {
            return EtcdMinor.parse(status(restore, target, pod).version());
        } catch (EtcdException | ProblemException silent) {
            // Another member may respond. If none does, the report warns that the version is unknown.
            return Optional.empty();
        }
    }

    private static boolean runsImage(Pod pod, ObservedTarget target) {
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
