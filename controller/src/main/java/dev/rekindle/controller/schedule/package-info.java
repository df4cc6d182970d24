/** Reconciles EtcdBackupSchedules: creates the backups that are due, and applies retention. */
@NullMarked
package dev.rekindle.controller.schedule;

import org.jspecify.annotations.NullMarked;
