/** Opens the snapshot that a user names. {@link dev.rekindle.source.Source} is the entry point. */
@NullMarked
package dev.rekindle.source;

import org.jspecify.annotations.NullMarked;
