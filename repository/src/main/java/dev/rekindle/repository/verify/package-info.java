/** Verifies a stored backup, for the command line and the controller. */
@NullMarked
package dev.rekindle.repository.verify;

import org.jspecify.annotations.NullMarked;
