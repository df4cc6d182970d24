@NullMarked
package dev.rekindle.backup.drill;

import org.jspecify.annotations.NullMarked;
