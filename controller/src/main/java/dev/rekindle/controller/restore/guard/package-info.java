/** Keeps the member lists of bootstrap guards up to date when a cluster is resized after its restore. */
@NullMarked
package dev.rekindle.controller.restore.guard;

import org.jspecify.annotations.NullMarked;
