/** Restores: the form, the dry run, the confirmation, the progress, and what can be done afterwards. */
@NullMarked
package dev.rekindle.console.restore;

import org.jspecify.annotations.NullMarked;
