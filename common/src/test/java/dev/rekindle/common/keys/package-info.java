@NullMarked
package dev.rekindle.common.keys;

import org.jspecify.annotations.NullMarked;
