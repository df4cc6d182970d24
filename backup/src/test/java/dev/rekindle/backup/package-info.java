/** Backups of real etcd clusters, with and without faults. */
@NullMarked
package dev.rekindle.backup;

import org.jspecify.annotations.NullMarked;
