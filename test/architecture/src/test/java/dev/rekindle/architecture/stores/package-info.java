/** Holds backups and all ways of restoring to the same store options. */
@NullMarked
package dev.rekindle.architecture.stores;

import org.jspecify.annotations.NullMarked;
