/** Building blocks for statuses: problems, their reasons, and kstatus conditions. */
@NullMarked
package dev.rekindle.controller.status;

import org.jspecify.annotations.NullMarked;
