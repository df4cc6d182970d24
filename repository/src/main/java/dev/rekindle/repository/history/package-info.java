/** Compares revisions and cluster IDs to detect when the newest backup may not be the one that the user wants. */
@NullMarked
package dev.rekindle.repository.history;

import org.jspecify.annotations.NullMarked;
