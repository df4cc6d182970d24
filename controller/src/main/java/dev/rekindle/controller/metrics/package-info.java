/** Prometheus metrics. Most are a pure function of the resources; the rest count what this process has observed. */
@NullMarked
package dev.rekindle.controller.metrics;

import org.jspecify.annotations.NullMarked;
