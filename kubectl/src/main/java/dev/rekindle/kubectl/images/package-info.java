/** Reads OCI archives, and brings them into a registry or onto nodes. */
@NullMarked
package dev.rekindle.kubectl.images;

import org.jspecify.annotations.NullMarked;
