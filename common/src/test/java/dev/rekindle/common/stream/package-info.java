@NullMarked
package dev.rekindle.common.stream;

import org.jspecify.annotations.NullMarked;
