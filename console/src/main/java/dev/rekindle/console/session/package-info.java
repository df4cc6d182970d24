/** Who is signed in, and what was recently read with their rights. */
@NullMarked
package dev.rekindle.console.session;

import org.jspecify.annotations.NullMarked;
