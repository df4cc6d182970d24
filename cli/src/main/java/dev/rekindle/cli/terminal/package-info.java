/** Command output: results on stdout as text or JSON, everything else on stderr. */
@NullMarked
package dev.rekindle.cli.terminal;

import org.jspecify.annotations.NullMarked;
