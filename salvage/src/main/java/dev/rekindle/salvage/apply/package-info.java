/** Applies the requests of a raft log as etcd does, without etcd. Start at {@code Applier}. */
@NullMarked
package dev.rekindle.salvage.apply;

import org.jspecify.annotations.NullMarked;
