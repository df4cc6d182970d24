/** Opens and probes destinations, and checks which namespaces may use them. */
@NullMarked
package dev.rekindle.controller.destination;

import org.jspecify.annotations.NullMarked;
