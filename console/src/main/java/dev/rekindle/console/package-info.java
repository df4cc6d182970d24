/** Starts the web console, on a user's machine or in a cluster, and maps its addresses to pages. */
@NullMarked
package dev.rekindle.console;

import org.jspecify.annotations.NullMarked;
