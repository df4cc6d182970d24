/** Tests of the drill and its reports. */
@NullMarked
package dev.rekindle.recovery.drill;

import org.jspecify.annotations.NullMarked;
