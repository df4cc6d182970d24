@NullMarked
package dev.rekindle.drill.check;

import org.jspecify.annotations.NullMarked;
