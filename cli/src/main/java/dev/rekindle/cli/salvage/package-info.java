/** The commands for a data directory that etcd does not start: {@code diagnose} and {@code salvage}. */
@NullMarked
package dev.rekindle.cli.salvage;

import org.jspecify.annotations.NullMarked;
