/** Observes a restore's target: the owner of its pods, their layout and their roles. Read-only. */
@NullMarked
package dev.rekindle.controller.restore.target;

import org.jspecify.annotations.NullMarked;
