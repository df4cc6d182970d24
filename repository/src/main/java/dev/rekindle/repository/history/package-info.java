/** Records of restores and undos, and the lines of history that they and the backups show. This package does no I/O. */
@NullMarked
package dev.rekindle.repository.history;

import org.jspecify.annotations.NullMarked;
