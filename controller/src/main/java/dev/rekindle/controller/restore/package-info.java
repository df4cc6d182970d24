/** Reconciles {@code EtcdRestore}: preflight, restore steps and cleanup. */
@NullMarked
package dev.rekindle.controller.restore;

import org.jspecify.annotations.NullMarked;
