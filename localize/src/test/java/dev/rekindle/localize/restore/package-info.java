/** Tests of this package. */
@NullMarked
package dev.rekindle.localize.restore;

import org.jspecify.annotations.NullMarked;
