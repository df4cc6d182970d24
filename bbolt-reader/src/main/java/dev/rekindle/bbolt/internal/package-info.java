/** Encodes pages and decodes LZW, for Rekindle's other modules. Not part of the library's API. */
@NullMarked
package dev.rekindle.bbolt.internal;

import org.jspecify.annotations.NullMarked;
