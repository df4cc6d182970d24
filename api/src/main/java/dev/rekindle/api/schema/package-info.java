/** Annotations and formats that constrain fields in the generated CRDs. */
@NullMarked
package dev.rekindle.api.schema;

import org.jspecify.annotations.NullMarked;
