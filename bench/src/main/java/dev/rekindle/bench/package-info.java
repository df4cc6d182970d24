/**
 * Benchmarks: whole processes compared with other tools ({@link dev.rekindle.bench.Compare}), and hot loops with JMH.
 * They report results together with the machine and assert nothing.
 */
@NullMarked
package dev.rekindle.bench;

import org.jspecify.annotations.NullMarked;
