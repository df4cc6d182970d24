/** Buffers a snapshot on local disk if the store is slow, so that etcd's read transaction can end before the upload. */
@NullMarked
package dev.rekindle.backup.spool;

import org.jspecify.annotations.NullMarked;
