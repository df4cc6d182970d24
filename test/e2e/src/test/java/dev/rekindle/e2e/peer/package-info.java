/**
 * A test operator that behaves like etcd-io/etcd-operator in both its layouts: a StatefulSet whose spec it overwrites,
 * and bare pods. It deliberately reproduces the hazards that a restore must handle.
 *
 * <p>Differences: it runs outside the cluster and reaches members by port-forward; it polls every second instead of
 * every ten; it times out after five seconds instead of thirty and continues with other clusters; it does not upgrade.
 */
@NullMarked
package dev.rekindle.e2e.peer;

import org.jspecify.annotations.NullMarked;
