/** Selects what to restore. {@link dev.rekindle.repository.select.Repository} is the entry point. */
@NullMarked
package dev.rekindle.repository.select;

import org.jspecify.annotations.NullMarked;
