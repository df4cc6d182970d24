package dev.rekindle.kubectl.install;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.kubectl.failure.PluginException;

/** Why a part of an install is not possible. It stops the install only if the user depends on that part. */
record Obstacle(String reason, String cause, String next) {
    PluginException refusal() {
        return new PluginException(ExitCode.TARGET, reason, cause + "; nothing was changed", next);
    }
}
