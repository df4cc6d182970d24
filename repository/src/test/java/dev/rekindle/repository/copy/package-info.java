@NullMarked
package dev.rekindle.repository.copy;

import org.jspecify.annotations.NullMarked;
