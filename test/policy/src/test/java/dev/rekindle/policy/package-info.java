/** Tests the admission policies of {@code config/policy} on a real API server. */
@NullMarked
package dev.rekindle.policy;

import org.jspecify.annotations.NullMarked;
