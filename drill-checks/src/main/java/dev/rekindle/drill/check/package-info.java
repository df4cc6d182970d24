/** What the drills of the command line and of the controller share. */
@NullMarked
package dev.rekindle.drill.check;

import org.jspecify.annotations.NullMarked;
