/** Reconciles EtcdBackupPolicies: finds etcds, decides which policy owns each, and manages a schedule for it. */
@NullMarked
package dev.rekindle.controller.policy;

import org.jspecify.annotations.NullMarked;
