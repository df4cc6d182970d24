/** Tests of the agent. */
@NullMarked
package dev.rekindle.controller.node;

import org.jspecify.annotations.NullMarked;
