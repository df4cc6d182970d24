/** Tests against a full cluster, and their shared helpers. */
@NullMarked
package dev.rekindle.e2e;

import org.jspecify.annotations.NullMarked;
