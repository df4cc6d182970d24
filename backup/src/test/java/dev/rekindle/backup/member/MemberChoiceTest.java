package dev.rekindle.backup.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.backup.member.MemberView.Observation;
import dev.rekindle.backup.member.MemberView.Origin;
import dev.rekindle.etcd.EtcdAlarm;
import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.EtcdMember.Role;
import dev.rekindle.etcd.MemberStatus;
import dev.rekindle.testing.Seed;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MemberChoiceTest {
    private static final long AGREED = 100;
    private static final long LEADER = 1;

    /**
     * etcd 3.5 reports corruption for member ID 0: {@code "alarms":[{"alarm":"CORRUPT"}]}. etcd 3.6 names the member:
     * {@code "alarms":[{"memberID":"10245748394167183613","alarm":"CORRUPT"}]}. {@code ClusterBackupIT} confirms both
     * on real clusters.
     */
    static final EtcdAlarm WITHOUT_MEMBER_ID = new EtcdAlarm(0, EtcdAlarm.Type.CORRUPT);

    @Test
    void prefersAFollowerToTheLeader() {
        MemberChoice choice = choose(voter(LEADER, AGREED), voter(2, AGREED));

        assertThat(chosen(choice)).hasValue(2L);
        assertThat(choice.rejected()).isEmpty();
    }

    @Test
    void fallsBackToLeader() {
        assertThat(chosen(choose(voter(LEADER, AGREED)))).hasValue(LEADER);
    }

    @Test
    void prefersTheFollowerThatHasAppliedMost() {
        assertThat(chosen(choose(voter(3, AGREED), voter(2, AGREED + 5)))).hasValue(2L);
    }

    @Test
    void breaksTiesDeterministically() {
        assertThat(chosen(choose(voter(0x8000000000000000L, AGREED), voter(7, AGREED), voter(9, AGREED))))
                .hasValue(7L);
    }

    @Test
    void rejectsALearner() {
        assertRejected(seen(2, Role.LEARNER, LEADER, AGREED, Origin.NAMED), "learner");
    }

    @Test
    void rejectsAMemberWithoutLeader() {
        assertRejected(seen(2, Role.VOTER, 0, AGREED, Origin.NAMED), "no leader");
    }

    @Test
    void rejectsAMemberThatLags() {
        assertRejected(voter(2, AGREED - 1), "lags: revision 99, the cluster has 100");
    }

    @Test
    void rejectsAMemberThatDoesNotAnswer() {
        var silent = new MemberView(member(2, Role.VOTER), Origin.NAMED, new Observation.Unreachable("no answer"));

        assertRejected(silent, "no answer");
    }

    @Test
    void rejectsUnspecifiedMember() {
        assertRejected(seen(2, Role.VOTER, LEADER, AGREED, Origin.ADVERTISED), "no endpoint was specified");
    }

    @Test
    void rejectsOnlyMemberWithCorruptAlarm() {
        MemberChoice choice =
                MemberChoice.of(cluster(List.of(ofMember(2), new EtcdAlarm(3, EtcdAlarm.Type.NOSPACE))), Map.of());

        assertThat(chosen(choice)).hasValue(3L);
        assertThat(choice.explanation()).isEqualTo("m2 2: it has the alarm CORRUPT");
    }

    /** {@link CorruptAlarm} decides whether a backup is allowed at all. */
    @Test
    void ignoresCorruptAlarmWithoutMemberId() {
        MemberChoice choice = MemberChoice.of(cluster(List.of(WITHOUT_MEMBER_ID)), Map.of());

        assertThat(chosen(choice)).hasValue(2L);
        assertThat(choice.rejected()).isEmpty();
    }

    @Test
    void rejectsASuspectWithItsReason() {
        var cluster = new ClusterView(5, AGREED, List.of(voter(2, AGREED), voter(3, AGREED)), List.of());

        MemberChoice choice = MemberChoice.of(cluster, Map.of(2L, "its data differs"));

        assertThat(chosen(choice)).hasValue(3L);
        assertThat(choice.explanation()).isEqualTo("m2 2: its data differs");
    }

    /** Gives random members defects. Those must be rejected, and one of the others selected. */
    @Test
    void neverSelectsIneligibleMemberInRandomTopologies() {
        for (long seed = 0; seed < 20_000; seed++) {
            var random = new Random(Seed.of(seed));
            var members = new ArrayList<MemberView>();
            var alarms = new ArrayList<>(random.nextBoolean() ? List.of(WITHOUT_MEMBER_ID) : List.of());
            var fit = new ArrayList<Long>();
            var unfit = new ArrayList<Long>();
            int count = 1 + random.nextInt(7);
            for (long id = 1; id <= count; id++) {
                Set<Defect> defects = defects(random);
                members.add(member(id, defects, random.nextInt(2)));
                if (defects.contains(Defect.CORRUPT)) {
                    alarms.add(ofMember(id));
                }
                (defects.isEmpty() ? fit : unfit).add(id);
            }

            MemberChoice choice = MemberChoice.of(new ClusterView(5, AGREED, members, alarms), Map.of());

            assertThat(choice.rejected())
                    .as("seed %d", seed)
                    .extracting(rejection -> rejection.member().id())
                    .containsExactlyElementsOf(unfit);
            assertThat(chosen(choice).stream().toList())
                    .as("seed %d", seed)
                    .hasSize(fit.isEmpty() ? 0 : 1)
                    .isSubsetOf(fit);
        }
    }

    /** Each defect makes a member ineligible. */
    private enum Defect {
        SILENT,
        LEARNER,
        WITHOUT_LEADER,
        LAGS,
        NOBODY_NAMED_IT,
        CORRUPT
    }

    private static Set<Defect> defects(Random random) {
        return Stream.of(Defect.values())
                .filter(defect -> random.nextInt(8) == 0)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(Defect.class)));
    }

    /** Returns a member that is {@code ahead} revisions ahead, with the given defects. */
    private static MemberView member(long id, Set<Defect> defects, long ahead) {
        MemberView view = seen(
                id,
                defects.contains(Defect.LEARNER) ? Role.LEARNER : Role.VOTER,
                defects.contains(Defect.WITHOUT_LEADER) ? 0 : LEADER,
                defects.contains(Defect.LAGS) ? AGREED - 1 : AGREED + ahead,
                defects.contains(Defect.NOBODY_NAMED_IT) ? Origin.ADVERTISED : Origin.NAMED);
        return defects.contains(Defect.SILENT) ? view.with(new Observation.Unreachable("silent")) : view;
    }

    /** Two followers that are up to date. */
    private static ClusterView cluster(List<EtcdAlarm> alarms) {
        return new ClusterView(5, AGREED, List.of(voter(2, AGREED), voter(3, AGREED)), alarms);
    }

    private static void assertRejected(MemberView unfit, String reason) {
        MemberChoice alone = choose(unfit);
        MemberChoice withLeader = choose(unfit, voter(LEADER, AGREED));

        assertThat(alone.chosen()).isEmpty();
        assertThat(alone.explanation()).contains(reason);
        assertThat(chosen(withLeader)).hasValue(LEADER);
    }

    private static MemberChoice choose(MemberView... members) {
        return MemberChoice.of(new ClusterView(5, AGREED, List.of(members), List.of()), Map.of());
    }

    private static EtcdAlarm ofMember(long id) {
        return new EtcdAlarm(id, EtcdAlarm.Type.CORRUPT);
    }

    private static Optional<Long> chosen(MemberChoice choice) {
        return choice.chosen().map(candidate -> candidate.member().id());
    }

    private static MemberView voter(long id, long revision) {
        return seen(id, Role.VOTER, LEADER, revision, Origin.NAMED);
    }

    private static MemberView seen(long id, Role role, long leader, long revision, Origin origin) {
        return new MemberView(member(id, role), origin, new Observation.Seen(status(id, role, leader, revision)));
    }

    static EtcdMember member(long id, Role role) {
        return new EtcdMember(id, "m" + id, List.of(), List.of(), role);
    }

    static MemberStatus status(long id, Role role, long leader, long revision) {
        return new MemberStatus(
                5,
                id,
                revision,
                "3.6.16",
                1,
                1,
                leader,
                2,
                3,
                revision,
                role,
                List.of(),
                Optional.empty(),
                OptionalLong.empty());
    }
}
