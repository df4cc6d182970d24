/**
 * An {@link dev.rekindle.objectstore.ObjectStore} for Amazon S3 and compatible stores.
 *
 * <p>One create-only request ({@code If-None-Match: *}) publishes an object, and a HEAD always verifies the outcome. A
 * random attempt ID in the metadata identifies the object even if the response was lost.
 */
@NullMarked
package dev.rekindle.objectstore.s3;

import org.jspecify.annotations.NullMarked;
