/** Kubernetes API helpers and installation settings that the reconcilers share. */
@NullMarked
package dev.rekindle.controller.kube;

import org.jspecify.annotations.NullMarked;
