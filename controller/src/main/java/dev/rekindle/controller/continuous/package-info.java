/** Records the changes of each schedule with {@code spec.continuous}, and reports on it. */
@NullMarked
package dev.rekindle.controller.continuous;

import org.jspecify.annotations.NullMarked;
