/** Resources that only the controller writes, as input for admission policies: injections and bootstrap guards. */
@NullMarked
package dev.rekindle.api.internal;

import org.jspecify.annotations.NullMarked;
