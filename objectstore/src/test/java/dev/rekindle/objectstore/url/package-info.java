/** Tests of store URLs. */
@NullMarked
package dev.rekindle.objectstore.url;

import org.jspecify.annotations.NullMarked;
