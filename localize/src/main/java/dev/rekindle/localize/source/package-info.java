/** Snapshot sources: a local file, or a presigned object store URL that is read in ranges. */
@NullMarked
package dev.rekindle.localize.source;

import org.jspecify.annotations.NullMarked;
