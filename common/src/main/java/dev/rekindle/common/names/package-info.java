/** Names by which the controller and the plugin recognize Kubernetes objects. */
@NullMarked
package dev.rekindle.common.names;

import org.jspecify.annotations.NullMarked;
