@NullMarked
package dev.rekindle.cli.salvage;

import org.jspecify.annotations.NullMarked;
