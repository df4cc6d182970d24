package dev.rekindle.backup.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.backup.member.CrossMemberResult.Finding;
import dev.rekindle.backup.member.CrossMemberResult.MemberVerdict;
import dev.rekindle.backup.member.CrossMemberResult.Verdict;
import dev.rekindle.backup.member.MemberView.Observation;
import dev.rekindle.backup.member.MemberView.Origin;
import dev.rekindle.etcd.EtcdAlarm;
import dev.rekindle.etcd.EtcdMember;
import dev.rekindle.etcd.EtcdMember.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The alarm with member id 0, as {@code ClusterBackupIT} gets it from a real etcd. */
class CorruptAlarmTest {
    private static final EtcdAlarm OF_NOBODY = MemberChoiceTest.WITHOUT_MEMBER_ID;
    private static final EtcdMember SOURCE = MemberChoiceTest.member(1, Role.VOTER);

    /** One letter for each member's verdict, the source's first. */
    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource({
        "E E, true",
        "E E E, true",
        "E E D, true",
        "E E U, true",
        "U E U, true",
        "E U U, false",
        "U U U, false",
        "E E U U, false",
        "E E E U U, true",
        "E E U U U, false",
    })
    void requiresMajority(String verdicts, boolean permitted) {
        CrossMemberResult result = result(verdicts);

        Optional<String> objection =
                CorruptAlarm.rejectionReason(cluster(result.members().size(), 0, OF_NOBODY), SOURCE, result);

        assertThat(objection.isEmpty()).isEqualTo(permitted);
        assertThat(CorruptAlarm.rejectionReason(cluster(result.members().size(), 0), SOURCE, result))
                .isEmpty();
    }

    @Test
    void reportsDisagreeingMembers() {
        assertThat(CorruptAlarm.rejectionReason(cluster(3, 0, OF_NOBODY), SOURCE, result("E U U")))
                .contains(
                        "etcd has raised the alarm CORRUPT and cannot identify the damaged member;"
                                + " a backup needs more than half of the members to agree, and 1 of 3 do"
                                + " (not m2 2: no answer, m3 3: no answer); bring the others back, or replace the damaged member");
    }

    @Test
    void ignoresLearners() {
        assertThat(CorruptAlarm.rejectionReason(cluster(3, 2, OF_NOBODY), SOURCE, result("E E U U U")))
                .isEmpty();
        assertThat(CorruptAlarm.rejectionReason(cluster(1, 1, OF_NOBODY), true))
                .hasValueSatisfying(objection -> assertThat(objection).contains("only one member"));
    }

    @Test
    void rejectsSkippedOrImpossibleComparison() {
        assertThat(CorruptAlarm.rejectionReason(cluster(3, 0, OF_NOBODY), true)).isEmpty();
        assertThat(CorruptAlarm.rejectionReason(cluster(3, 0, OF_NOBODY), false))
                .hasValueSatisfying(objection -> assertThat(objection).contains("do not skip their comparison"));
        assertThat(CorruptAlarm.rejectionReason(cluster(1, 0, OF_NOBODY), true))
                .hasValueSatisfying(objection -> assertThat(objection).contains("only one member", "alarm disarm"));
    }

    @Test
    void ignoresOtherAlarms() {
        var alarms =
                new EtcdAlarm[] {new EtcdAlarm(2, EtcdAlarm.Type.CORRUPT), new EtcdAlarm(0, EtcdAlarm.Type.NOSPACE)};

        assertThat(CorruptAlarm.rejectionReason(cluster(3, 0, alarms), false)).isEmpty();
        assertThat(CorruptAlarm.rejectionReason(cluster(1, 0), false)).isEmpty();
    }

    private static ClusterView cluster(int voters, int learners, EtcdAlarm... alarms) {
        var members = new ArrayList<MemberView>();
        for (int id = 1; id <= voters + learners; id++) {
            members.add(new MemberView(
                    MemberChoiceTest.member(id, id <= voters ? Role.VOTER : Role.LEARNER),
                    Origin.NAMED,
                    new Observation.Unreachable("not asked")));
        }
        return new ClusterView(5, 100, members, List.of(alarms));
    }

    private static CrossMemberResult result(String verdicts) {
        var members = new ArrayList<MemberVerdict>();
        for (String letter : verdicts.split(" ", -1)) {
            Verdict verdict = Stream.of(Verdict.values())
                    .filter(one -> one.name().startsWith(letter))
                    .findFirst()
                    .orElseThrow();
            members.add(new MemberVerdict(
                    MemberChoiceTest.member(members.size() + 1, Role.VOTER),
                    verdict,
                    Optional.empty(),
                    Optional.empty(),
                    OptionalLong.empty(),
                    verdict == Verdict.EQUAL ? "" : "no answer"));
        }
        return new CrossMemberResult(CrossMemberResult.Method.HASH_KV, Finding.AGREED, members);
    }
}
