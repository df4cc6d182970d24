/** Tests of the reading of a node's files. */
@NullMarked
package dev.rekindle.node.controlplane;

import org.jspecify.annotations.NullMarked;
