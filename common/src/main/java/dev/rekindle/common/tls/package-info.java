/** Certificates, and whom a connection trusts. */
@NullMarked
package dev.rekindle.common.tls;

import org.jspecify.annotations.NullMarked;
