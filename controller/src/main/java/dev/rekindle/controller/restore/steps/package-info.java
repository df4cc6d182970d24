/**
 * The steps of a restore after the preflight; {@link RestoreStateMachine} lists them in order. The controller may be killed
 * after any write, so each step derives its work from the status and from live objects.
 */
@NullMarked
package dev.rekindle.controller.restore.steps;

import org.jspecify.annotations.NullMarked;
