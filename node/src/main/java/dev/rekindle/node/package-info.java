/** Restores a Kubernetes control plane on one of its nodes. {@link dev.rekindle.node.NodeCommands} is the entry point. */
@NullMarked
package dev.rekindle.node;

import org.jspecify.annotations.NullMarked;
