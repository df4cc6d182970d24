/** Gives the objects of a snapshot back to an API server, in the encoding that it stored them in. */
@NullMarked
package dev.rekindle.recovery.objects;

import org.jspecify.annotations.NullMarked;
