/** Backs up a static-pod etcd with config/static-pods, destroys it, and restores it by docs/how-to/static-pods.md. */
@NullMarked
package dev.rekindle.e2e.nodes;

import org.jspecify.annotations.NullMarked;
