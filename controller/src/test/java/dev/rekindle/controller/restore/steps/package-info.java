/** Tests of the restore steps against a real API server, with simulated owners and kubelets. */
@NullMarked
package dev.rekindle.controller.restore.steps;

import org.jspecify.annotations.NullMarked;
