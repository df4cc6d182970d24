/** The commands that only read: status, list and destinations. */
@NullMarked
package dev.rekindle.kubectl.status;

import org.jspecify.annotations.NullMarked;
