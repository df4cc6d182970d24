/** Tests of the continuous backup. */
@NullMarked
package dev.rekindle.controller.continuous;

import org.jspecify.annotations.NullMarked;
