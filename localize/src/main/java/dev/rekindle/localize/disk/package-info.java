/** File system access for the engine: a small interface, its POSIX implementation, and locking. */
@NullMarked
package dev.rekindle.localize.disk;

import org.jspecify.annotations.NullMarked;
