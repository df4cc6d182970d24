@NullMarked
package dev.rekindle.cli.terminal;

import org.jspecify.annotations.NullMarked;
