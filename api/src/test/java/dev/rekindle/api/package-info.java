/** Tests the custom resources on a real API server. */
@NullMarked
package dev.rekindle.api;

import org.jspecify.annotations.NullMarked;
