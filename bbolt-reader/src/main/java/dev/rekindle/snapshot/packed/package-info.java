/** Detects and unpacks snapshots that other tools have compressed. */
@NullMarked
package dev.rekindle.snapshot.packed;

import org.jspecify.annotations.NullMarked;
