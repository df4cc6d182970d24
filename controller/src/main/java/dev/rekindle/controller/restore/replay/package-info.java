/** Builds the snapshot of a point in time in a Job, before the restore touches its target. */
@NullMarked
package dev.rekindle.controller.restore.replay;

import org.jspecify.annotations.NullMarked;
