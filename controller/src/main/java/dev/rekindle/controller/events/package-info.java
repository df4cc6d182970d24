/** Reports condition changes as {@code events.k8s.io/v1} Events. */
@NullMarked
package dev.rekindle.controller.events;

import org.jspecify.annotations.NullMarked;
