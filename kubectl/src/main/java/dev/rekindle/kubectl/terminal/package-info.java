/** What all commands share: global flags and output. */
@NullMarked
package dev.rekindle.kubectl.terminal;

import org.jspecify.annotations.NullMarked;
