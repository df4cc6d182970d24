/** The contract that every store passes, and tests of the common types. */
@NullMarked
package dev.rekindle.objectstore;

import org.jspecify.annotations.NullMarked;
