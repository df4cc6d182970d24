package dev.rekindle.engine.crash;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Classifies the state after a run by comparing the member directory with the old data and with a fault-free restore.
 * Boots each distinct directory tree only once.
 */
final class StateInspector {
    /** A valid member gets a long timeout for busy machines. A few seconds are enough for a broken one. */
    private static final Duration VALID_BOOT_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration PARTIAL_BOOT_TIMEOUT = Duration.ofSeconds(3);

    private final Tree before;
    private final Tree restored;
    private final Predicate<Path> varies;
    private final BootCheck bootCheck;
    private final Map<String, BootResult> boots = new ConcurrentHashMap<>();

    StateInspector(Tree before, Tree restored, Predicate<Path> varies, BootCheck bootCheck) {
        this.before = before;
        this.restored = restored;
        this.varies = varies;
        this.bootCheck = bootCheck;
    }

    /** Inspects a sandbox, and boots its member unless that is absent or the old data. */
    DiskState inspect(Sandbox box) throws IOException {
        var member = Tree.read(box.member(), varies);
        var visible = visible(member);
        var boot = visible == VisibleData.NEW || visible == VisibleData.PARTIAL
                ? bootOnce(member, visible, box)
                : BootResult.NOT_TRIED;
        var digest = Tree.read(box.dataDir(), varies).digest();
        return new DiskState(visible, box.stagings(), copiesOfOldData(box), digest, boot);
    }

    /** Returns the number of distinct trees booted so far. */
    int booted() {
        return boots.size();
    }

    private VisibleData visible(Tree member) {
        if (member.equals(restored)) {
            return VisibleData.NEW;
        }
        if (member.isAbsent()) {
            return VisibleData.NOTHING;
        }
        return member.equals(before) ? VisibleData.OLD : VisibleData.PARTIAL;
    }

    private BootResult bootOnce(Tree member, VisibleData visible, Sandbox box) {
        return boots.computeIfAbsent(member.digest(), digest -> {
            try {
                return bootCheck.boot(
                        box.dataDir(), visible == VisibleData.NEW ? VALID_BOOT_TIMEOUT : PARTIAL_BOOT_TIMEOUT);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot boot a copy of " + box.dataDir(), e);
            }
        });
    }

    private long copiesOfOldData(Sandbox box) throws IOException {
        if (before.isAbsent() || !Files.exists(box.dataDir())) {
            return 0;
        }
        try (var directories = Files.walk(box.dataDir(), 3)) {
            return directories
                    .filter(Files::isDirectory)
                    .filter(directory -> Tree.read(directory, path -> false).equals(before))
                    .count();
        }
    }
}
