/** Read-only checks that report all obstacles to a restore before anything is changed. */
@NullMarked
package dev.rekindle.controller.restore.preflight;

import org.jspecify.annotations.NullMarked;
