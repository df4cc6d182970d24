/**
 * The restore engine. It turns a request into a member directory that etcd can start from, or fails with a reason and
 * leaves the directory unchanged.
 *
 * <p>{@link dev.rekindle.localize.Restore} is the whole flow; {@link dev.rekindle.localize.RestoreLocalize} is its
 * entry point in an init container. Rekindle's working files are stored under {@code <data-dir>/.rekindle/}:
 *
 * <pre>
 *  data-dir/
 *    member/                      published by one rename; holds rekindle-receipt.json with the token of its restore
 *    .rekindle/
 *      lock                       held by the running restore
 *      staging-TOKEN/member/      being written and verified; at most one
 *      archive-TOKEN/member/      the member before restore TOKEN; never deleted automatically
 *      rolled-back-TOKEN/member/  the restored member after a rollback; never deleted automatically
 *      joiner-TOKEN               restore TOKEN lets this member start empty
 * </pre>
 */
@NullMarked
package dev.rekindle.localize;

import org.jspecify.annotations.NullMarked;
