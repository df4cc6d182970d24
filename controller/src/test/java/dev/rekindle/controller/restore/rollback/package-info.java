/** Tests of this package. */
@NullMarked
package dev.rekindle.controller.restore.rollback;

import org.jspecify.annotations.NullMarked;
