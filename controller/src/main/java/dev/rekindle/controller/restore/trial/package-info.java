/** Tries the init container on each member's node and volume, before etcd is stopped. */
@NullMarked
package dev.rekindle.controller.restore.trial;

import org.jspecify.annotations.NullMarked;
