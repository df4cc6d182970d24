/** {@code EtcdBackupSchedule}: periodic backups with retention. */
@NullMarked
package dev.rekindle.api.schedule;

import org.jspecify.annotations.NullMarked;
