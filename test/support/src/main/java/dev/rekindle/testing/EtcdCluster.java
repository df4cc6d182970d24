package dev.rekindle.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Real etcd members that form one cluster on loopback. Closing kills all of them and frees their ports. */
public final class EtcdCluster implements AutoCloseable {
    private static final Duration ELECTION = Duration.ofMinutes(1);

    private final ClusterPlan plan;
    private final List<EtcdProcess> members;

    private EtcdCluster(ClusterPlan plan, List<EtcdProcess> members) {
        this.plan = plan;
        this.members = List.copyOf(members);
    }

    /** Starts an empty cluster without TLS, in {@code root}/&lt;member name&gt;. */
    public static EtcdCluster start(EtcdVersion version, int members, Path root) {
        return start(version, ClusterPlan.loopback(members), root, UnaryOperator.identity());
    }

    /**
     * Starts the planned members in {@code root}/&lt;member name&gt;, which may hold restored data. {@code more}
     * customizes each.
     */
    public static EtcdCluster start(EtcdVersion version, ClusterPlan plan, Path root, UnaryOperator<EtcdBuilder> more) {
        return start(plan, root, member -> more.apply(EtcdProcess.of(version)));
    }

    /** Starts each member from its own builder, so that versions can differ. Takes ownership of the plan. */
    public static EtcdCluster start(ClusterPlan plan, Path root, Function<MemberPlan, EtcdBuilder> builders) {
        var members = new ArrayList<EtcdProcess>();
        try {
            Files.createDirectories(root);
            for (MemberPlan member : plan.members()) {
                members.add(builders.apply(member)
                        .plan(member)
                        .cluster(plan)
                        .dataDir(root.resolve(member.name()))
                        .launch());
            }
            members.forEach(EtcdProcess::awaitReady);
            return new EtcdCluster(plan, members);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (RuntimeException | Error failure) {
            members.forEach(EtcdProcess::close);
            plan.close();
            throw failure;
        }
    }

    public ClusterPlan plan() {
        return plan;
    }

    /** Returns the members in the order of the plan. */
    public List<EtcdProcess> members() {
        return members;
    }

    /** One member, from 0. */
    public EtcdProcess member(int index) {
        return members.get(index);
    }

    /** Returns the leader, after waiting for any running election. */
    public EtcdProcess leader() {
        var found = new AtomicReference<Optional<EtcdProcess>>(Optional.empty());
        Await.until("a member to lead", ELECTION, () -> {
            found.set(leading());
            return found.get().isPresent();
        });
        return found.get().orElseThrow();
    }

    private Optional<EtcdProcess> leading() {
        return members.stream()
                .filter(EtcdProcess::isAlive)
                .filter(member -> {
                    EtcdStatus status = member.api().maintenance().status();
                    return status.leader() == status.memberId();
                })
                .findFirst();
    }

    /** Stops all members; their data directories and ports stay. */
    public void stop() {
        members.forEach(EtcdProcess::stop);
    }

    /** Starts all members again on whatever is in their data directories now, and waits until they serve. */
    public void restart() {
        members.forEach(EtcdProcess::relaunch);
        members.forEach(EtcdProcess::awaitReady);
    }

    /** Client URLs of all members, comma-separated. */
    public String endpoints() {
        return plan.endpoints();
    }

    @Override
    public void close() {
        members.forEach(EtcdProcess::close);
        plan.close();
    }
}
