/** Tests of the S3 store against real servers, with injected faults. */
@NullMarked
package dev.rekindle.objectstore.s3;

import org.jspecify.annotations.NullMarked;
