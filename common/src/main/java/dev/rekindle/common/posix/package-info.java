/** System calls that the JDK lacks. */
@NullMarked
package dev.rekindle.common.posix;

import org.jspecify.annotations.NullMarked;
