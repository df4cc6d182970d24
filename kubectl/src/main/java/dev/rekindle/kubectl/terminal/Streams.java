package dev.rekindle.kubectl.terminal;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;

/**
 * What a process gets from its caller.
 *
 * @param interactive whether a user at a terminal can answer questions
 */
public record Streams(
        InputStream in, OutputStream out, OutputStream err, Map<String, String> environment, boolean interactive) {}
