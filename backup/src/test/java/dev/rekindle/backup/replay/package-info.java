/** Tests of building a snapshot from changes. */
@NullMarked
package dev.rekindle.backup.replay;

import org.jspecify.annotations.NullMarked;
