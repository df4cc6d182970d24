/**
 * Single-pass processing of a snapshot. A few buffers circulate between the reading thread and the threads that hash,
 * check and write, so that all four overlap in constant memory.
 */
@NullMarked
package dev.rekindle.common.stream;

import org.jspecify.annotations.NullMarked;
