/** Takes a final backup before an annotated EtcdCluster is deleted. Requires {@code config/final-backup}. */
@NullMarked
package dev.rekindle.controller.finalbackup;

import org.jspecify.annotations.NullMarked;
