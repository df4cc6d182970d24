/** Tests of this package. */
@NullMarked
package dev.rekindle.localize.datadir;

import org.jspecify.annotations.NullMarked;
