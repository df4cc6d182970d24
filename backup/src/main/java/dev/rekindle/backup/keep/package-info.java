/** What the two containers on a control-plane node tell each other: {@code rekindle keep}, and the agent that calls the API server. */
@NullMarked
package dev.rekindle.backup.keep;

import org.jspecify.annotations.NullMarked;
