/** Stores and keys for tests. Other modules get them as a test jar. */
@NullMarked
package dev.rekindle.repository;

import org.jspecify.annotations.NullMarked;
