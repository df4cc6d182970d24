/** The destinations and the findings of their probes. */
@NullMarked
package dev.rekindle.console.destination;

import org.jspecify.annotations.NullMarked;
