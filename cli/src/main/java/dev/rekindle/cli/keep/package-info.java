/** {@code rekindle keep}: scheduled backups and retention as a long-running process. */
@NullMarked
package dev.rekindle.cli.keep;

import org.jspecify.annotations.NullMarked;
