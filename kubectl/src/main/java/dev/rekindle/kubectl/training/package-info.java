/** A stand-in for the API server while the start-up cache is built. */
@NullMarked
package dev.rekindle.kubectl.training;

import org.jspecify.annotations.NullMarked;
