/** Tests of the reading of a node's files. */
@NullMarked
package dev.rekindle.recovery.controlplane;

import org.jspecify.annotations.NullMarked;
