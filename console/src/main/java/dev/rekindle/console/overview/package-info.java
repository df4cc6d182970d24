/** The first page: every etcd, worst first. */
@NullMarked
package dev.rekindle.console.overview;

import org.jspecify.annotations.NullMarked;
