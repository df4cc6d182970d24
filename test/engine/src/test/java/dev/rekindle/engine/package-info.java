/** Shared fixtures: snapshots with their expected data, and ways to restore them. */
@NullMarked
package dev.rekindle.engine;

import org.jspecify.annotations.NullMarked;
