/** Tests of this package. */
@NullMarked
package dev.rekindle.controller.restore.trial;

import org.jspecify.annotations.NullMarked;
