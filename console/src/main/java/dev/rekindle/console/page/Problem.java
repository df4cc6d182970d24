package dev.rekindle.console.page;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.console.http.Response;
import dev.rekindle.kubectl.failure.PluginException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A failure as a page shows it.
 *
 * @param next the next step, often a command; may be empty
 */
public record Problem(int status, String title, String message, String next) {

    public static Problem of(PluginException failure) {
        // Other advice speaks of flags and of running a command again.
        String next = failure.next().contains("the command") ? "" : failure.next();
        String message = Display.sentence(failure.getMessage());
        return switch (failure.reason()) {
            case "Unauthorized", "LoginFailed" -> new Problem(401, "Not signed in", message, next);
            case "Forbidden" -> new Problem(403, "Not allowed", message, next);
            case "NotFound" -> new Problem(404, "Not found", message, next);
            case "BadRequest" -> new Problem(400, "Check your input", message, next);
            default ->
                failure.exitCode() == ExitCode.ENVIRONMENT
                        ? new Problem(503, "No answer from the cluster", message, next)
                        : new Problem(409, "Not possible now", message, next);
        };
    }

    /** Runs the action of a form. If it fails, the form is shown again with the problem and the user's input. */
    public static Response handling(Visit visit, Supplier<Response> action, Function<Problem, Response> form) {
        try {
            return action.get();
        } catch (PluginException | KubernetesClientException e) {
            Problem problem = of((PluginException) visit.explain(e));
            try {
                Response page = form.apply(problem);
                return new Response(problem.status(), page.headers(), page.body());
            } catch (PluginException | Visit.StillReading _) {
                throw e;
            }
        }
    }
}
