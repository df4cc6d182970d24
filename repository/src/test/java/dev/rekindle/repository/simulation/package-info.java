/**
 * Generates histories of an etcd and its store, and checks what the repository restores from them. The public types and {@code
 * Evidence} use no product code and no store, so they can judge real programs too.
 */
@NullMarked
package dev.rekindle.repository.simulation;

import org.jspecify.annotations.NullMarked;
