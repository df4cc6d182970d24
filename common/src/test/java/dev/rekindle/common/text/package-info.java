/** Tests of this package. */
@NullMarked
package dev.rekindle.common.text;

import org.jspecify.annotations.NullMarked;
