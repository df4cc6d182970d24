/** Commands for data that restores have archived. */
@NullMarked
package dev.rekindle.cli.archive;

import org.jspecify.annotations.NullMarked;
