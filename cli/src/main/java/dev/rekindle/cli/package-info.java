/** The entry point and command tree of the {@code rekindle} command line. */
@NullMarked
package dev.rekindle.cli;

import org.jspecify.annotations.NullMarked;
