/** {@code EtcdBackupPolicy}: automatic backups of all selected etcd clusters. */
@NullMarked
package dev.rekindle.api.policy;

import org.jspecify.annotations.NullMarked;
