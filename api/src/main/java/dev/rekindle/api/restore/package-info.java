/** {@code EtcdRestore}: restores one snapshot into an etcd cluster, after preflight checks. */
@NullMarked
package dev.rekindle.api.restore;

import org.jspecify.annotations.NullMarked;
