@NullMarked
package dev.rekindle.timetable;

import org.jspecify.annotations.NullMarked;
