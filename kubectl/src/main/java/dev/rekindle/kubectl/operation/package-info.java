/** Builds, changes and follows backups, restores and schedules. Nothing here parses flags or prints. */
@NullMarked
package dev.rekindle.kubectl.operation;

import org.jspecify.annotations.NullMarked;
