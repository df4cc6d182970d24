/** Adds, suspends and deletes schedules, and explains them in words and numbers. */
@NullMarked
package dev.rekindle.console.schedule;

import org.jspecify.annotations.NullMarked;
