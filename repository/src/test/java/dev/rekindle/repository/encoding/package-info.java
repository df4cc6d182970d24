@NullMarked
package dev.rekindle.repository.encoding;

import org.jspecify.annotations.NullMarked;
