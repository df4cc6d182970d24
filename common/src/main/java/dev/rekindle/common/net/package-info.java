/** Addresses that both the stores and the init container connect to. */
@NullMarked
package dev.rekindle.common.net;

import org.jspecify.annotations.NullMarked;
