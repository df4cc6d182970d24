@NullMarked
package dev.rekindle.source;

import org.jspecify.annotations.NullMarked;
