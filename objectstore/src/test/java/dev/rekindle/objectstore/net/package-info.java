/** Tests of the address policy and endpoint URLs. */
@NullMarked
package dev.rekindle.objectstore.net;

import org.jspecify.annotations.NullMarked;
