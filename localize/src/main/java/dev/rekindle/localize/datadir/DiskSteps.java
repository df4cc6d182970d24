package dev.rekindle.localize.datadir;

import dev.rekindle.localize.disk.Disk;

/** Pairs the disk with the crash hook, so that every disk change announces its crash point first. */
public record DiskSteps(Disk disk, CrashHook hook) {
    /** Calls the hook and returns the disk for the change at {@code point}. */
    public Disk at(CrashPoint point) {
        hook.hit(point);
        return disk;
    }
}
