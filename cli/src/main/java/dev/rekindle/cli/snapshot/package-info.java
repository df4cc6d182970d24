/** The subcommands of {@code rekindle snapshot} and their shared options. */
@NullMarked
package dev.rekindle.cli.snapshot;

import org.jspecify.annotations.NullMarked;
