/** {@code rekindle node}: restores a Kubernetes control plane. */
@NullMarked
package dev.rekindle.cli.node;

import org.jspecify.annotations.NullMarked;
