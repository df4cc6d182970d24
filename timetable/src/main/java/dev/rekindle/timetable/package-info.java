/** Computes when backups are due from a cron schedule and a time zone. */
@NullMarked
package dev.rekindle.timetable;

import org.jspecify.annotations.NullMarked;
