/**
 * Disaster recovery drills against a real etcd.
 *
 * <p>{@link dev.rekindle.drill.Drill} runs the steps and produces a {@link dev.rekindle.drill.check.DrillReport},
 * which can be rendered as HTML or JUnit XML. A drill only changes etcd processes and objects that it created.
 */
@NullMarked
package dev.rekindle.drill;

import org.jspecify.annotations.NullMarked;
