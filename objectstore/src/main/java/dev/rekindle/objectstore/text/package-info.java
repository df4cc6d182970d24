/** Normalizes text that users type, paste or pipe. */
@NullMarked
package dev.rekindle.objectstore.text;

import org.jspecify.annotations.NullMarked;
