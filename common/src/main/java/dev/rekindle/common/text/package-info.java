/** Values as people write and read them. */
@NullMarked
package dev.rekindle.common.text;

import org.jspecify.annotations.NullMarked;
