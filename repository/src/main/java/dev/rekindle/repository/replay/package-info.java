/** Builds an ordinary snapshot from a full one and later changes, without etcd. Start at {@code SnapshotBuilder}. */
@NullMarked
package dev.rekindle.repository.replay;

import org.jspecify.annotations.NullMarked;
