/** The change log of a continuous backup: its format, what it can restore, its retention and its copies. */
@NullMarked
package dev.rekindle.repository.log;

import org.jspecify.annotations.NullMarked;
