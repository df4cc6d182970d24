/**
 * Real Kubernetes for tests: a bare API server ({@link dev.rekindle.testing.kubernetes.ApiServer}) with one namespace
 * per test. A module that uses it must declare fabric8's client and JDK transport itself.
 */
@NullMarked
package dev.rekindle.testing.kubernetes;

import org.jspecify.annotations.NullMarked;
