/** Types that the custom resources share: conditions, reasons, and references, which never cross namespaces. */
@NullMarked
package dev.rekindle.api;

import org.jspecify.annotations.NullMarked;
