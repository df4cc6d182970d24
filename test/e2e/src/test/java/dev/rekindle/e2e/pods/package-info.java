/** Backup, loss and restore with the shipped images as pods in a restricted namespace. */
@NullMarked
package dev.rekindle.e2e.pods;

import org.jspecify.annotations.NullMarked;
