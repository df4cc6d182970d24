package dev.rekindle.engine.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.common.ticket.OutputLine;
import dev.rekindle.common.ticket.OutputLine.NumberField;
import dev.rekindle.common.ticket.OutputLine.TextField;
import dev.rekindle.engine.SourceSnapshot;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.Command;
import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.PrivateMount;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the staging pod's process with signals, failing system calls, and volumes that it cannot use. */
class StagingFaultsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    private Path work;

    private SourceSnapshot origin;
    private RestoreLocalizeProgram program;
    private Sandbox box;

    @BeforeEach
    void prepare() throws IOException {
        origin = FreshSnapshot.create(EtcdVersion.V3_6, work, 20, 10);
        program = RestoreLocalizeProgram.restoring(origin.snapshot(), work.resolve("ticket"));
        box = new Sandbox(work.toRealPath().resolve("box"));
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource(names = {"KILL", "ENOSPC", "EIO"})
    void restoresAfterAFaultAtEveryChange(Fault fault) throws IOException {
        var points = Strace.trace(program.stageInto(box), box).trace().changes().stream()
                .filter(fault::canHappenAt)
                .toList();
        assertThat(points).hasSizeGreaterThan(10);
        var volume = InitialVolume.holding(OldMember.create(EtcdVersion.V3_6, work.resolve("old")));
        try (var fixture = CrashFixture.of(program, volume, new BootCheck(origin))) {
            for (FaultPoint point : points) {
                var faulty = fixture.newSandbox();
                var run = Strace.inject(program.stageInto(faulty), faulty, point, fault)
                        .result();
                if (!fault.isSignal()) {
                    assertThat(Files.exists(faulty.staged().resolve("staged.db")))
                            .as("%s", point)
                            .isEqualTo(OutputLine.last(run.orFail().out()).staged()
                                    || point.path().endsWith("termination-log"));
                }
                var outcome = fixture.recover(fault + " at " + point, run, faulty);
                assertThat(outcome.afterFault().visible()).as("%s", outcome).isEqualTo(VisibleData.OLD);
                assertThat(outcome.afterRerun().visible()).as("%s", outcome).isEqualTo(VisibleData.NEW);
            }
        }
    }

    @Test
    void deletesItsFilesOnSigterm() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Files.writeString(program.ticket().resolve("url"), "http://127.0.0.1:" + silent.getLocalPort() + "/db");
            try (var staging = program.stageInto(box).start()) {
                Await.until(
                        "the file exists",
                        TIMEOUT,
                        () -> Files.exists(box.staged().resolve("staged.db")));
                staging.process().destroy();

                assertThat(staging.await(TIMEOUT).exit()).isNotZero();
                assertThat(box.staged()).isEmptyDirectory();
            }
        }
    }

    @Test
    void onlyVerifiesOnASmallVolume() throws IOException {
        Command stage = program.stageInto(box);
        try (var mount = PrivateMount.tmpfs(box.staged(), 100 << 20)) {
            OutputLine end = end(mount.inside(stage));

            assertThat(end.text(TextField.MESSAGE)).contains("the running etcd would have less than");
            assertThat(end.number(NumberField.FREE_BYTES)).contains(100L << 20);
            assertThat(mount.view()).isEmptyDirectory();
        }
    }

    @Test
    void worksWithoutAccessToTheDirectory() throws IOException {
        Command stage = program.stageInto(box);
        Files.setAttribute(box.staged(), "unix:mode", 0555);

        assertThat(end(unprivileged(stage)).text(TextField.MESSAGE)).contains("permission denied");
        assertThat(end(unprivileged(program.restoreInto(box))).staged()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"staged.db", "staged.json"})
    void downloadsIfAFileIsUnreadable(String name) throws IOException {
        assertThat(end(program.stageInto(box)).staged()).isTrue();
        Files.setAttribute(box.staged().resolve(name), "unix:mode", 0);

        assertThat(end(unprivileged(program.restoreInto(box))).staged()).isFalse();
        assertThat(box.staged()).doesNotExist();
    }

    /** Makes file modes apply to root too. */
    private Command unprivileged(Command command) throws IOException {
        return Files.getAttribute(work, "unix:uid").equals(0)
                ? command.under(List.of("setpriv", "--bounding-set", "-dac_override,-dac_read_search"))
                : command;
    }

    private static OutputLine end(Command command) {
        return OutputLine.last(command.run().orFail().out());
    }
}
