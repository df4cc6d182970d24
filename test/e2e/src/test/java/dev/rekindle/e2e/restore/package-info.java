/**
 * Restores under every kind of owner on a real cluster. The controller runs in the test JVM with its own
 * ServiceAccount.
 */
@NullMarked
package dev.rekindle.e2e.restore;

import org.jspecify.annotations.NullMarked;
