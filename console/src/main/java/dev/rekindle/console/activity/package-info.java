/** Who did what and when. */
@NullMarked
package dev.rekindle.console.activity;

import org.jspecify.annotations.NullMarked;
