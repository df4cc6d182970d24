/**
 * Kills or fails a restore at every system call that changes the disk, and checks the resulting state.
 *
 * <p>A {@link dev.rekindle.engine.crash.RestoreProgram} is a restore program. Its fault-free run under strace produces a
 * {@link dev.rekindle.engine.crash.SyscallTrace} with a list of {@link dev.rekindle.engine.crash.FaultPoint}s. strace then injects
 * a {@link dev.rekindle.engine.crash.Fault} at each point, one per run. A {@link dev.rekindle.engine.crash.StateInspector}
 * classifies the state after the fault and after a rerun, and boots a real etcd on it.
 */
@NullMarked
package dev.rekindle.engine.crash;

import org.jspecify.annotations.NullMarked;
