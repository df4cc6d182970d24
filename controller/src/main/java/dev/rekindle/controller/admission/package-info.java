/** Detects missing or weakened admission policies. */
@NullMarked
package dev.rekindle.controller.admission;

import org.jspecify.annotations.NullMarked;
