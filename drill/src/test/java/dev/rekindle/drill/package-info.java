/** Tests of the drill and its reports. */
@NullMarked
package dev.rekindle.drill;

import org.jspecify.annotations.NullMarked;
