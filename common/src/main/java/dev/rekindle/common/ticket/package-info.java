/** What the init container is given, and what it reports. Releases of the controller and of the init container differ, so no name changes. */
@NullMarked
package dev.rekindle.common.ticket;

import org.jspecify.annotations.NullMarked;
