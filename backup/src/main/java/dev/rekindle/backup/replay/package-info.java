/** Builds an ordinary snapshot from a full one and later changes, without etcd. Start at {@code SnapshotBuilder}. */
@NullMarked
package dev.rekindle.backup.replay;

import org.jspecify.annotations.NullMarked;
