/** The names of stored objects, and how a backup becomes visible. */
@NullMarked
package dev.rekindle.repository;

import org.jspecify.annotations.NullMarked;
