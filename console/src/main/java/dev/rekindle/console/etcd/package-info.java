/** The page of one etcd. */
@NullMarked
package dev.rekindle.console.etcd;

import org.jspecify.annotations.NullMarked;
