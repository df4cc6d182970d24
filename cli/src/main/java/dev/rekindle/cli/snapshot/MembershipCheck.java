package dev.rekindle.cli.snapshot;

import static java.util.stream.Collectors.joining;

import dev.rekindle.common.text.ShellWord;
import dev.rekindle.localize.datadir.MemberFiles;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.failure.TargetRefusedException;
import dev.rekindle.localize.identity.ClusterIdentity;
import dev.rekindle.localize.identity.PeerUrl;
import dev.rekindle.localize.wal.WalMetadata;
import dev.rekindle.snapshot.Member;
import dev.rekindle.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Compares the new cluster with that of the old member and that of the snapshot. */
final class MembershipCheck {
    private final ClusterIdentity cluster;
    private final RestoreSettings settings;
    private final Consumer<String> warnings;
    private boolean shrinkingReported;

    MembershipCheck(ClusterIdentity cluster, RestoreSettings settings, Consumer<String> warnings) {
        this.cluster = cluster;
        this.settings = settings;
        this.warnings = warnings;
    }

    /** Checks the member that is about to be replaced, as far as its files are readable. */
    void compareWith(MemberFiles old, Path walDir) throws TargetRefusedException {
        List<Member> members = members(old);
        Optional<WalMetadata> ids =
                EtcdDirectories.segments(walDir).stream().findFirst().flatMap(WalMetadata::read);
        Optional<Member> local = members.stream()
                .filter(member ->
                        ids.map(known -> known.memberId() == member.id()).orElse(members.size() == 1))
                .findFirst();
        if (members.size() > 1 && !settings.isGiven("initial-cluster")) {
            throw new TargetRefusedException(
                    Reason.TARGET_NOT_EMPTY,
                    old.dataDir() + ": holds one of " + members.size() + " members, and without --initial-cluster it"
                            + " would become a cluster of its own; restore every member from the same snapshot, this one with "
                            + local.map(MembershipCheck::identityFlags)
                                    .orElse("its --name and --initial-advertise-peer-urls, and")
                            + " " + clusterFlag(members) + " and a new --initial-cluster-token."
                            + " To continue with one member, list only that one in --initial-cluster");
        }
        if (ids.isPresent() && !members.isEmpty() && local.isEmpty()) {
            warnings.accept("the WAL in " + walDir + " belongs to none of the members in " + old.database()
                    + "; check that --data-dir and --wal-dir are those of the same etcd");
        }
        reportShrinking("the old member's cluster", members);
        local.filter(member -> !isLocal(member))
                .ifPresent(member -> warnings.accept("the old member had " + identityFlags(member)
                        + ", and the restored one is " + cluster.local().name() + " at " + String.join(",", localUrls())
                        + "; unless that is intended, restore with the old values"));
        if (members.size() > 1
                && ids.filter(known -> known.clusterId() == cluster.id()).isPresent()) {
            warnings.accept("the restored cluster has the ID of the old one, so a member that keeps its old data is not"
                    + " kept out; restore every member with the same new --initial-cluster-token");
        }
    }

    /** Checks the members that the snapshot lists. */
    void compareWith(List<Member> snapshot) {
        reportShrinking("the snapshot's cluster", snapshot);
    }

    private void reportShrinking(String which, List<Member> members) {
        if (!shrinkingReported && members.size() > cluster.members().size()) {
            shrinkingReported = true;
            warnings.accept(which + " has " + members.size() + " members, and the restored one has "
                    + cluster.members().size() + ". If the others run too, there are separate clusters that all accept"
                    + " writes; keep them stopped, or restore every member with " + clusterFlag(members));
        }
    }

    private boolean isLocal(Member member) {
        return (member.name().isEmpty() || member.name().equals(cluster.local().name()))
                && member.peerUrls().stream().sorted().toList().equals(localUrls());
    }

    private List<String> localUrls() {
        return cluster.local().peerUrls().stream().map(PeerUrl::text).sorted().toList();
    }

    private static String identityFlags(Member member) {
        return "--name " + ShellWord.quote(name(member)) + " --initial-advertise-peer-urls "
                + ShellWord.quote(String.join(",", member.peerUrls()));
    }

    private static String clusterFlag(List<Member> members) {
        return "--initial-cluster "
                + ShellWord.quote(members.stream()
                        .sorted(Comparator.comparing(MembershipCheck::name))
                        .flatMap(member -> member.peerUrls().stream().map(url -> name(member) + "=" + url))
                        .collect(joining(",")));
    }

    /** A member that was added but never started has no name. */
    private static String name(Member member) {
        return member.name().isEmpty() ? Long.toHexString(member.id()) : member.name();
    }

    private static List<Member> members(MemberFiles old) {
        if (!old.hasDatabase()) {
            return List.of();
        }
        try (SnapshotFile database = SnapshotFile.open(old.database())) {
            return database.members();
        } catch (IOException _) {
            // A damaged database is a reason to restore. The snapshot's members are still compared.
            return List.of();
        }
    }
}
