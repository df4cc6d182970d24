/** The commands that change backups, restores and schedules: their flags, questions and messages. */
@NullMarked
package dev.rekindle.kubectl.operation.cli;

import org.jspecify.annotations.NullMarked;
