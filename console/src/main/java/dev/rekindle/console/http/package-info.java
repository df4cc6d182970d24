/** Requests and responses, and the headers and host check that all of them get. */
@NullMarked
package dev.rekindle.console.http;

import org.jspecify.annotations.NullMarked;
