/** Chooses and checks the object version to restore, and issues the tickets with which pods read it. */
@NullMarked
package dev.rekindle.controller.restore.source;

import org.jspecify.annotations.NullMarked;
