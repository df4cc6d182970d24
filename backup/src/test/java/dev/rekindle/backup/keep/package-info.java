@NullMarked
package dev.rekindle.backup.keep;

import org.jspecify.annotations.NullMarked;
