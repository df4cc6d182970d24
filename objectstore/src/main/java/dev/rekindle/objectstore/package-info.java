/**
 * Backup storage: the {@link dev.rekindle.objectstore.ObjectStore} interface and its implementations.
 *
 * <p>An object is streamed once, is published atomically and is never replaced. Reads and deletes specify a version.
 * The content is opaque to this package.
 */
@NullMarked
package dev.rekindle.objectstore;

import org.jspecify.annotations.NullMarked;
