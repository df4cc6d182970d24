package dev.rekindle.console.page;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.console.http.Response;
import dev.rekindle.kubectl.failure.PluginException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A page that says what an action does before the user starts it.
 *
 * @param choices the variants of the action; the first is preselected
 * @param nameToType empty if a click is enough
 * @param uid that of the resource shown, so that the action cannot hit another one of the same name
 * @param back the page to return to
 */
public record Confirmation(
        String title,
        List<String> consequences,
        List<Choice> choices,
        String nameToType,
        String button,
        boolean allowed,
        String uid,
        String back,
        Optional<Problem> problem) {

    /** One variant of an action. */
    public record Choice(String value, String label, String consequence) {}

    public Response render(Visit visit) {
        return visit.render("confirmation", this, Duration.ZERO);
    }

    /** Fails unless the form was shown for this very resource. */
    public static void requireSameResource(Visit visit, HasMetadata resource) {
        if (!resource.getMetadata().getUid().equals(visit.request().field("uid"))) {
            throw new PluginException(
                    ExitCode.TARGET,
                    "Conflict",
                    resource.getMetadata().getName() + " was recreated after the page was shown; nothing was changed",
                    "open the page again");
        }
    }

    public static void requireTypedName(Visit visit, String name) {
        if (!visit.request().field("confirm").equals(name)) {
            throw PluginException.usage("nothing was changed: type '" + name + "' to confirm", "");
        }
    }
}
