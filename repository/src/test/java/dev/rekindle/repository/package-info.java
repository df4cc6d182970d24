/** Backups of real etcd clusters, with and without faults. */
@NullMarked
package dev.rekindle.repository;

import org.jspecify.annotations.NullMarked;
