/** What all commands share: global flags and output. */
@NullMarked
package dev.rekindle.kubectl.console;

import org.jspecify.annotations.NullMarked;
