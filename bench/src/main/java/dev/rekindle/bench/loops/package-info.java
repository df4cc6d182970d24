/** JMH benchmarks of the hot loops: {@code hack/bench --jmh}. They report timings and assert nothing. */
@NullMarked
package dev.rekindle.bench.loops;

import org.jspecify.annotations.NullMarked;
