/** Notices admission policies that are missing or weakened. */
@NullMarked
package dev.rekindle.controller.admission;

import org.jspecify.annotations.NullMarked;
