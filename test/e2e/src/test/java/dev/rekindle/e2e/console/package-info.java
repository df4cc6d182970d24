/** The web console in Chromium, against a real API server. {@code ConsoleTest} adds the controller and etcd. */
@NullMarked
package dev.rekindle.e2e.console;

import org.jspecify.annotations.NullMarked;
