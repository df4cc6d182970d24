/** {@code EtcdBackup}: a single snapshot of an etcd cluster, and its verification results. */
@NullMarked
package dev.rekindle.api.backup;

import org.jspecify.annotations.NullMarked;
