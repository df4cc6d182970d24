/** The databases that a WAL can be applied to: a backup, an empty one, a member's own, and one of carved rows. */
@NullMarked
package dev.rekindle.salvage.base;

import org.jspecify.annotations.NullMarked;
