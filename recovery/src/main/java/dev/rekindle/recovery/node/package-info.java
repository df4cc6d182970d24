/** Restores a Kubernetes control plane on one of its nodes. {@link dev.rekindle.recovery.node.NodeCommands} is the entry point. */
@NullMarked
package dev.rekindle.recovery.node;

import org.jspecify.annotations.NullMarked;
