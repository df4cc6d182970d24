/** What all pages share: the request's context, the frame, links and formatting. */
@NullMarked
package dev.rekindle.console.page;

import org.jspecify.annotations.NullMarked;
