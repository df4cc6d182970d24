/** Tests of this package. */
@NullMarked
package dev.rekindle.controller.restore.injection;

import org.jspecify.annotations.NullMarked;
