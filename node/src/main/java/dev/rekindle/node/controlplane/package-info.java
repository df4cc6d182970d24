/** Reads a Kubernetes control plane's node: its distribution, its etcd's settings, and the files that belong to a backup. */
@NullMarked
package dev.rekindle.node.controlplane;

import org.jspecify.annotations.NullMarked;
