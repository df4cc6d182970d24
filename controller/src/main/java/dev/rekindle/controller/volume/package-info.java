/**
 * Volumes as destinations. A volume server pod mounts each volume and serves it as a store over HTTPS. Only that
 * process writes to the volume, and backups and restores need no mount (docs/decisions/0017).
 */
@NullMarked
package dev.rekindle.controller.volume;

import org.jspecify.annotations.NullMarked;
