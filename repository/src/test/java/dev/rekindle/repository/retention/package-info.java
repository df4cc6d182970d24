@NullMarked
package dev.rekindle.repository.retention;

import org.jspecify.annotations.NullMarked;
