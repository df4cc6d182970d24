/** Holds backups and all ways of restoring to the same store options and the same selection. */
@NullMarked
package dev.rekindle.architecture.stores;

import org.jspecify.annotations.NullMarked;
