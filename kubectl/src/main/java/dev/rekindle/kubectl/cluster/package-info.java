/** The connection to a cluster. It knows nothing of the command line. */
@NullMarked
package dev.rekindle.kubectl.cluster;

import org.jspecify.annotations.NullMarked;
