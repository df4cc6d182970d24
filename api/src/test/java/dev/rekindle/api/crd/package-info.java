/** Generates the CRDs from the Java types, and compares them with the committed ones. */
@NullMarked
package dev.rekindle.api.crd;

import org.jspecify.annotations.NullMarked;
