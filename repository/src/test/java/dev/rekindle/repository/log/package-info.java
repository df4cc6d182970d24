@NullMarked
package dev.rekindle.repository.log;

import org.jspecify.annotations.NullMarked;
