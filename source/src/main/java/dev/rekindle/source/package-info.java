/** Finds a restorable backup in a store, and turns it into the source of a restore. */
@NullMarked
package dev.rekindle.source;

import org.jspecify.annotations.NullMarked;
