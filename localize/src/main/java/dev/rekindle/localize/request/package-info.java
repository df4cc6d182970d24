/** What a caller asks of a restore, and how it learns of the progress. */
@NullMarked
package dev.rekindle.localize.request;

import org.jspecify.annotations.NullMarked;
