/** Relates backups to restores: a restored etcd has a new cluster ID, and may intentionally have a lower revision. */
@NullMarked
package dev.rekindle.controller.lineage;

import org.jspecify.annotations.NullMarked;
