/** Brings back the data that a restore replaced, after a failure or on request, and deletes its archives. */
@NullMarked
package dev.rekindle.controller.restore.rollback;

import org.jspecify.annotations.NullMarked;
