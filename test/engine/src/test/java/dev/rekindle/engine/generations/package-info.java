/** Repeated backups and restores of an already restored etcd. */
@NullMarked
package dev.rekindle.engine.generations;

import org.jspecify.annotations.NullMarked;
