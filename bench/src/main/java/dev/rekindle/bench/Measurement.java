package dev.rekindle.bench;

import java.util.Map;

/**
 * One run of one process.
 *
 * @param threads CPU-seconds by thread name; empty unless the run was sampled
 */
record Measurement(Step step, Map<Metric, Double> metrics, Map<String, Double> threads) {}
