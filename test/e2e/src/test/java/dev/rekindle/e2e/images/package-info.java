/** Tests of the image archives that {@code hack/images} builds. */
@NullMarked
package dev.rekindle.e2e.images;

import org.jspecify.annotations.NullMarked;
