/** Finds etcd endpoints and connection options from pods and Secrets. */
@NullMarked
package dev.rekindle.controller.etcd;

import org.jspecify.annotations.NullMarked;
