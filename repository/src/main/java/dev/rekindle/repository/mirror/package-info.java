/** Keeps a second store up to date with backups, history records and the change log. */
@NullMarked
package dev.rekindle.repository.mirror;

import org.jspecify.annotations.NullMarked;
