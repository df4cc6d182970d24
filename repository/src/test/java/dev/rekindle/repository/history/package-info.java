@NullMarked
package dev.rekindle.repository.history;

import org.jspecify.annotations.NullMarked;
