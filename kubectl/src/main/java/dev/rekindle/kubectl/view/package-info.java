/** Read-only summaries of a cluster, for any front end. Their records are the output of {@code -o json}. */
@NullMarked
package dev.rekindle.kubectl.view;

import org.jspecify.annotations.NullMarked;
