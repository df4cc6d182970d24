/** Tests of the store commands through the command line. */
@NullMarked
package dev.rekindle.cli.store;

import org.jspecify.annotations.NullMarked;
