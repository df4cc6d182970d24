/** Runs the steps of a restore; {@link RestoreStateMachine} lists them in order. */
@NullMarked
package dev.rekindle.controller.restore.machine;

import org.jspecify.annotations.NullMarked;
