/** The restore engine. {@link Restore} turns a request into a member directory that etcd can start from, or fails with a reason and
 * leaves the directory unchanged. {@link Rollback} moves the old data back. */
@NullMarked
package dev.rekindle.localize.restore;

import org.jspecify.annotations.NullMarked;
