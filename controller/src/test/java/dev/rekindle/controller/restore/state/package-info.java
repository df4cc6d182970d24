/** Tests of this package. */
@NullMarked
package dev.rekindle.controller.restore.state;

import org.jspecify.annotations.NullMarked;
