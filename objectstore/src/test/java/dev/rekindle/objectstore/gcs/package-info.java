/** Tests of the GCS store beyond the common contract. */
@NullMarked
package dev.rekindle.objectstore.gcs;

import org.jspecify.annotations.NullMarked;
