/**
 * Checks addresses between name resolution and connect, so that a configured endpoint cannot be used for server-side
 * request forgery.
 */
@NullMarked
package dev.rekindle.objectstore.net;

import org.jspecify.annotations.NullMarked;
