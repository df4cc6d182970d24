package dev.rekindle.controller.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.controller.schedule.ScheduleDecision.Missed;
import dev.rekindle.controller.schedule.ScheduleDecision.ScheduleState;
import dev.rekindle.controller.schedule.ScheduleDecision.Step;
import dev.rekindle.testing.ReferenceCron;
import dev.rekindle.testing.Sample;
import dev.rekindle.testing.Seed;
import dev.rekindle.timetable.Timetable;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleDecisionTest {
    private static final Instant CREATED = Instant.parse("2026-11-27T10:20:00Z");

    private final Timetable hourly = Timetable.of("0 * * * *", ZoneOffset.UTC);

    @Test
    void idlesUntilFirstRunIsDue() {
        ScheduleDecision agenda = at("10:59:59", fresh());

        assertThat(agenda.step()).isEqualTo(new Step.Idle());
        assertThat(agenda.next()).contains(time("11:00:00"));
        assertThat(agenda.missed()).isEqualTo(Missed.NONE);
    }

    @Test
    void takesDueBackup() {
        ScheduleDecision agenda = at("11:00:00", fresh());

        assertThat(agenda.step()).isEqualTo(new Step.Take(time("11:00:00")));
        assertThat(agenda.handled()).isEqualTo(time("11:00:00"));
        assertThat(agenda.next()).contains(time("12:00:00"));
    }

    @Test
    void takesNothingTwice() {
        assertThat(at("11:00:10", handled("11:00:00")).step()).isEqualTo(new Step.Idle());
        assertThat(at("11:00:10", with(fresh(), Set.of(time("11:00:00")))).step())
                .as("its controller was killed before it could write the status")
                .isEqualTo(new Step.Idle());
    }

    @Test
    void runsLatestMissedAndCountsOthers() {
        ScheduleDecision agenda = at("15:10:00", handled("11:00:00"));

        assertThat(agenda.step()).isEqualTo(new Step.Take(time("15:00:00")));
        assertThat(agenda.missed())
                .isEqualTo(new Missed(3, Optional.of(new Missed.Newest(time("14:00:00"), ScheduleDecision.REPLACED))));
    }

    @Test
    void doesNotCountExistingBackupAsMissed() {
        ScheduleDecision agenda = at("15:10:00", with(handled("11:00:00"), Set.of(time("12:00:00"), time("14:00:00"))));

        assertThat(agenda.step()).isEqualTo(new Step.Take(time("15:00:00")));
        assertThat(agenda.missed().count()).isEqualTo(1);
        assertThat(agenda.missed().newest().orElseThrow().time()).isEqualTo(time("13:00:00"));
    }

    @Test
    void skipsRunAfterDeadline() {
        var within = new ScheduleState(
                CREATED,
                Optional.of(time("11:00:00")),
                Optional.empty(),
                Optional.of(Duration.ofMinutes(10)),
                Set.of(),
                false);

        assertThat(at("12:10:00", within).step()).isEqualTo(new Step.Take(time("12:00:00")));
        ScheduleDecision late = at("13:10:01", within);
        assertThat(late.step()).isEqualTo(new Step.Idle());
        assertThat(late.handled()).isEqualTo(time("13:00:00"));
        assertThat(late.missed())
                .isEqualTo(new Missed(2, Optional.of(new Missed.Newest(time("13:00:00"), ScheduleDecision.TOO_LATE))));
    }

    @Test
    void waitsForActiveBackupThenRunsLatest() {
        var busy = new ScheduleState(
                CREATED,
                Optional.of(time("11:00:00")),
                Optional.empty(),
                Optional.empty(),
                Set.of(time("11:00:00")),
                true);

        assertThat(at("12:30:00", busy).step()).isEqualTo(new Step.Wait(time("12:00:00")));
        ScheduleDecision later = at("13:30:00", busy);
        assertThat(later.step()).isEqualTo(new Step.Wait(time("13:00:00")));
        assertThat(later.missed()).as("not before it is settled").isEqualTo(Missed.NONE);
        assertThat(at("13:30:00", with(handled("11:00:00"), Set.of(time("11:00:00")))))
                .satisfies(free -> {
                    assertThat(free.step()).isEqualTo(new Step.Take(time("13:00:00")));
                    assertThat(free.missed().count()).isEqualTo(1);
                });
    }

    @Test
    void takesImmediateBackupIfRequested() {
        var atOnce =
                new ScheduleState(CREATED, Optional.empty(), Optional.of(CREATED), Optional.empty(), Set.of(), false);

        assertThat(at("10:20:01", atOnce).step()).isEqualTo(new Step.Take(CREATED));
        assertThat(at("11:00:01", atOnce).step())
                .as("one of the schedule is newer")
                .isEqualTo(new Step.Take(time("11:00:00")));
        assertThat(at("10:20:01", with(atOnce, Set.of(CREATED))).step()).isEqualTo(new Step.Idle());
    }

    /** The earlier backups belong to a previous etcd with the same name. */
    @Test
    void takesImmediateBackupOfRecreatedEtcd() {
        Instant etcd = time("12:20:00");
        var made = new ScheduleState(
                CREATED,
                Optional.of(time("12:00:00")),
                Optional.of(etcd),
                Optional.empty(),
                Set.of(time("11:00:00"), time("12:00:00")),
                false);
        var takenUpAgain = new ScheduleState(
                time("12:40:00"), made.handled(), made.immediateFrom(), Optional.empty(), made.taken(), false);

        assertThat(at("12:20:09", made).step()).isEqualTo(new Step.Take(etcd));
        assertThat(at("12:40:01", takenUpAgain).step()).isEqualTo(new Step.Take(time("12:40:00")));
        assertThat(at("12:40:01", with(takenUpAgain, Set.of(time("12:40:00")))).step())
                .isEqualTo(new Step.Idle());
        assertThat(at("13:00:01", made).step()).isEqualTo(new Step.Take(time("13:00:00")));
    }

    @Test
    void takesNoDuplicateAfterClockIsSetBack() {
        assertThat(at("11:59:00", handled("12:00:00")).step()).isEqualTo(new Step.Idle());
        assertThat(at("11:59:00", handled("12:00:00")).next()).contains(time("13:00:00"));
    }

    /** Simulates pauses, crashes before status writes, and clock jumps. */
    @ParameterizedTest
    @ValueSource(strings = {"Europe/Berlin", "America/New_York", "UTC"})
    void takesNoDuplicateUnderRandomFaults(String zone) {
        for (int seed : Sample.oneIn(5).of(IntStream.range(0, 40).boxed().toList())) {
            var random = new Random(Seed.of(seed));
            ReferenceCron cron = ReferenceCron.any(random);
            Timetable timetable =
                    Timetable.of(String.join(" ", cron.fields().subList(0, 2)) + " * * *", ZoneId.of(zone));
            Set<Instant> there = new HashSet<>();
            Optional<Instant> handled = Optional.empty();
            long missed = 0;
            Instant start = Instant.parse(random.nextBoolean() ? "2026-03-28T12:00:00Z" : "2026-10-24T12:00:00Z");
            Instant now = start;
            Instant highest = start;
            for (int i = 0; i < 150; i++) {
                ScheduleDecision agenda = ScheduleDecision.of(
                        timetable,
                        new ScheduleState(start, handled, Optional.empty(), Optional.empty(), there, false),
                        now);
                boolean killed = random.nextInt(4) == 0;
                if (agenda.step() instanceof Step.Take(Instant time)) {
                    assertThat(time).as("seed %d", seed).isBeforeOrEqualTo(now);
                    assertThat(there.add(time))
                            .as("seed %d: %s is new", seed, time)
                            .isTrue();
                }
                if (!killed) {
                    handled = Optional.of(agenda.handled());
                    missed += agenda.missed().count();
                }
                assertThat(agenda.next()).as("seed %d", seed).isPresent();
                highest = highest.isAfter(now) ? highest : now;
                now = now.plusSeconds(random.nextInt(10) == 0 ? -random.nextInt(3000) : random.nextInt(5000));
                Instant lowest = highest.minusSeconds(3000); // a larger step counts as a wrong clock
                now = now.isBefore(lowest) ? lowest : now;
            }
            Instant last = handled.orElse(start);
            long expected = 0;
            for (Optional<Instant> one = timetable.next(start);
                    one.isPresent() && !one.get().isAfter(last);
                    one = timetable.next(one.get())) {
                expected++;
            }
            assertThat(there).as("seed %d", seed).isNotEmpty();
            long dealtWith = there.stream().filter(time -> !time.isAfter(last)).count();
            assertThat(dealtWith + missed)
                    .as("seed %d: every moment is taken or missed", seed)
                    .isEqualTo(expected);
        }
    }

    private ScheduleDecision at(String now, ScheduleState situation) {
        return ScheduleDecision.of(hourly, situation, time(now));
    }

    private static Instant time(String clock) {
        return Instant.parse("2026-11-27T" + clock + "Z");
    }

    private static ScheduleState fresh() {
        return new ScheduleState(CREATED, Optional.empty(), Optional.empty(), Optional.empty(), Set.of(), false);
    }

    private static ScheduleState handled(String clock) {
        return new ScheduleState(
                CREATED, Optional.of(time(clock)), Optional.empty(), Optional.empty(), Set.of(), false);
    }

    private static ScheduleState with(ScheduleState situation, Set<Instant> taken) {
        return new ScheduleState(
                situation.countsFrom(),
                situation.handled(),
                situation.immediateFrom(),
                situation.deadline(),
                taken,
                situation.busy());
    }
}
