/** The steps of a restore after its preflight and trial. The controller may be killed after any write, so each step derives its work
 * from the status and from live objects. */
@NullMarked
package dev.rekindle.controller.restore.steps;

import org.jspecify.annotations.NullMarked;
