/** Tests the parsers of field values. */
@NullMarked
package dev.rekindle.api.schema;

import org.jspecify.annotations.NullMarked;
