/**
 * Changes a data directory so that a crash leaves the old state or the new. Rekindle's working files are stored under {@code <data-dir>/.rekindle/}:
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
package dev.rekindle.localize.datadir;

import org.jspecify.annotations.NullMarked;
