/** Tests of this package. */
@NullMarked
package dev.rekindle.common.ticket;

import org.jspecify.annotations.NullMarked;
