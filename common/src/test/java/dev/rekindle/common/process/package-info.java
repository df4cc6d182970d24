/** Tests of this package. */
@NullMarked
package dev.rekindle.common.process;

import org.jspecify.annotations.NullMarked;
