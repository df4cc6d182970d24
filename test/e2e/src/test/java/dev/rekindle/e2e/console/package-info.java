/** The web console in Chromium, against a real API server. {@code ConsoleIT} adds the controller and etcd. */
@NullMarked
package dev.rekindle.e2e.console;

import org.jspecify.annotations.NullMarked;
