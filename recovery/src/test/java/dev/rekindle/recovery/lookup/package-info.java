@NullMarked
package dev.rekindle.recovery.lookup;

import org.jspecify.annotations.NullMarked;
