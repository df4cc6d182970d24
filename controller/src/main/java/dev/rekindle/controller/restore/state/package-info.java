/** What every step of a restore works with: its status, its target's pods and members, and the lock on that target. */
@NullMarked
package dev.rekindle.controller.restore.state;

import org.jspecify.annotations.NullMarked;
