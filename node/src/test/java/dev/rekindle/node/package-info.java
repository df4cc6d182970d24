/** Tests of the restore of a control plane. */
@NullMarked
package dev.rekindle.node;

import org.jspecify.annotations.NullMarked;
