/** Reads etcd's write-ahead log, also past damage, and joins the logs of several members. Start at {@code RaftLog}. */
@NullMarked
package dev.rekindle.salvage.wal;

import org.jspecify.annotations.NullMarked;
