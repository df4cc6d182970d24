/** Installs, upgrades and removes the operator. */
@NullMarked
package dev.rekindle.kubectl.install;

import org.jspecify.annotations.NullMarked;
