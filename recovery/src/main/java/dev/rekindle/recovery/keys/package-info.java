/** Brings plain keys of a snapshot back into a living etcd. */
@NullMarked
package dev.rekindle.recovery.keys;

import org.jspecify.annotations.NullMarked;
