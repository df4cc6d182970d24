/** Tests that the current build stays compatible with the artifacts of earlier releases. */
@NullMarked
package dev.rekindle.released;

import org.jspecify.annotations.NullMarked;
