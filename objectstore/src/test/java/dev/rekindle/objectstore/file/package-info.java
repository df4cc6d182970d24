/** Tests of the file store beyond the common contract. */
@NullMarked
package dev.rekindle.objectstore.file;

import org.jspecify.annotations.NullMarked;
