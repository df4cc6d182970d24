package dev.rekindle.bench;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * A command to measure.
 *
 * @param name the label in the report
 * @param command builds the arguments for an empty working directory, which is deleted afterwards
 */
record BenchmarkCommand(String name, Function<Path, List<String>> command) {}
