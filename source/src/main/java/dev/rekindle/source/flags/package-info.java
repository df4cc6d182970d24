/** The flags that name a source, alike in every command of both programs. */
@NullMarked
package dev.rekindle.source.flags;

import org.jspecify.annotations.NullMarked;
