/** Generates keys, and reads and writes the recovery file. */
@NullMarked
package dev.rekindle.common.keys;

import org.jspecify.annotations.NullMarked;
