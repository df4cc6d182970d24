package dev.rekindle.controller.restore.steps;

import dev.rekindle.controller.restore.state.InjectedPod;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;

/**
 * Simulates what {@code restore-localize} does to one member's volume. The old data is in place, archived or absent.
 */
final class SimulatedVolume {
    private enum Place {
        OLD,
        RESTORED,
        NOTHING
    }

    private Place place = Place.OLD;
    private boolean archived;

    /** The init container's result. */
    record End(int exitCode, String message) {}

    void lose() {
        place = Place.NOTHING;
        archived = false;
    }

    boolean hasOldData() {
        return place == Place.OLD;
    }

    boolean isRestored() {
        return place == Place.RESTORED;
    }

    /** Runs the pod's init container, if it has one. */
    End localize(Pod pod, String restoredCluster) {
        return switch (role(pod)) {
            case "Seed", "Member" -> {
                String archive = archived();
                place = Place.RESTORED;
                yield new End(
                        0,
                        "{\"reason\":\"Restored\",\"message\":\"restored\",\"clusterId\":\"%s\"%s}"
                                .formatted(restoredCluster, archive));
            }
            case "Joiner" -> {
                String archive = archived();
                place = Place.NOTHING;
                yield new End(
                        0,
                        "{\"reason\":\"StartsEmpty\",\"message\":\"this member starts empty\"%s}".formatted(archive));
            }
            default -> rollBack();
        };
    }

    private String archived() {
        if (place == Place.OLD) {
            archive();
        }
        return archived ? ",\"archived\":\"/data/archive-x\"" + setAside("archive-") : "";
    }

    private static String setAside(String prefix) {
        return ",\"setAside\":[{\"path\":\"/data/.rekindle/%s%s\",\"bytes\":7}]".formatted(prefix, OwnerFixture.TOKEN);
    }

    /** Archives the old data without replacing it. */
    void archive() {
        archived = true;
        place = Place.NOTHING;
    }

    private End rollBack() {
        if (archived) {
            archived = false;
            place = Place.OLD;
            return new End(
                    0,
                    "{\"reason\":\"RolledBack\",\"message\":\"the old data is back in place\"%s}"
                            .formatted(setAside("rolled-back-")));
        }
        return place == Place.RESTORED
                ? new End(30, "{\"reason\":\"TargetNotEmpty\",\"message\":\"had no member before the restore\"}")
                : new End(0, "{\"reason\":\"AlreadyDone\",\"message\":\"this restore did not change this member\"}");
    }

    private static String role(Pod pod) {
        return pod.getSpec().getInitContainers().stream()
                .filter(one -> one.getName().equals(InjectedPod.LOCALIZE))
                .map(Container::getArgs)
                .flatMap(List::stream)
                .filter(argument -> argument.startsWith("--role="))
                .map(argument -> argument.substring("--role=".length()))
                .findFirst()
                .orElseThrow();
    }
}
