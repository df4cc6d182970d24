/** Tests of the manifest format and signatures, without a server. */
@NullMarked
package dev.rekindle.repository.manifest;

import org.jspecify.annotations.NullMarked;
