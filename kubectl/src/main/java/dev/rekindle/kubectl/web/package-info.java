/** The command that starts the web console. The pages are in the module {@code console}, which builds on this one. */
@NullMarked
package dev.rekindle.kubectl.web;

import org.jspecify.annotations.NullMarked;
