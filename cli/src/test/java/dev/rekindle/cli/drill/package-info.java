/** Tests of the drill and its reports. */
@NullMarked
package dev.rekindle.cli.drill;

import org.jspecify.annotations.NullMarked;
