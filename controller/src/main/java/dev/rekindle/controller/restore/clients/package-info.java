/** Scales the clients of a restored etcd, and pauses the owners that would interfere. */
@NullMarked
package dev.rekindle.controller.restore.clients;

import org.jspecify.annotations.NullMarked;
