/** {@code EtcdBackupDestination}: a storage location for backups, managed by administrators. */
@NullMarked
package dev.rekindle.api.destination;

import org.jspecify.annotations.NullMarked;
