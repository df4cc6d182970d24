/** Shows, takes and deletes backups. */
@NullMarked
package dev.rekindle.console.backup;

import org.jspecify.annotations.NullMarked;
