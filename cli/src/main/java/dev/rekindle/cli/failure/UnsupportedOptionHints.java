package dev.rekindle.cli.failure;

import java.util.Map;
import java.util.Optional;

/** Hints for etcdctl and etcdutl options that rekindle does not support. */
final class UnsupportedOptionHints {
    private static final String NAME_MEMBERS = "list the members with --endpoints";
    private static final String LEAVE_OUT = "omit it; rekindle does not need it";

    private static final Map<String, String> ADVICE = Map.of(
            "--discovery-srv", NAME_MEMBERS,
            "-d", NAME_MEMBERS,
            "--discovery-srv-name", NAME_MEMBERS,
            "--insecure-discovery", LEAVE_OUT,
            "--debug", "use --verbose",
            "--keepalive-time", LEAVE_OUT,
            "--keepalive-timeout", LEAVE_OUT,
            "--max-request-bytes", LEAVE_OUT,
            "--max-recv-bytes", LEAVE_OUT);

    private UnsupportedOptionHints() {}

    static Optional<String> advice(String argument) {
        int end = argument.indexOf('=');
        return Optional.ofNullable(ADVICE.get(end < 0 ? argument : argument.substring(0, end)));
    }
}
