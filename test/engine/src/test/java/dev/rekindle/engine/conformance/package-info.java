/** Compares how Rekindle and each version of etcd's tools read and restore snapshots. */
@NullMarked
package dev.rekindle.engine.conformance;

import org.jspecify.annotations.NullMarked;
