package dev.rekindle.controller.restore.target;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The pods, claims and ConfigMaps in a target's namespace. Claims and ConfigMap data are looked up by name. */
record Surroundings(
        List<Pod> pods,
        Map<String, PersistentVolumeClaim> claims,
        Function<String, Optional<Map<String, String>>> configMaps) {
    /** The pod limit of {@code RestoreInjectionSpec}, minus one for the dry-run pod. */
    static final int MOST_MEMBERS = 15;

    static Surroundings of(TargetReads reads, String namespace) {
        return new Surroundings(
                reads.pods(namespace), reads.claims(namespace), name -> reads.configMap(namespace, name));
    }

    Optional<Pod> pod(String name) {
        return pods.stream()
                .filter(pod -> pod.getMetadata().getName().equals(name))
                .findFirst();
    }

    /** Returns the pods that are named or owned, by ordinal. */
    List<Pod> members(List<String> names, Predicate<Pod> owned) {
        return pods.stream()
                .filter(pod -> names.contains(pod.getMetadata().getName()) || owned.test(pod))
                .sorted(Comparator.comparingInt(
                                (Pod pod) -> pod.getMetadata().getName().length())
                        .thenComparing(pod -> pod.getMetadata().getName()))
                .toList();
    }

    /** Returns {@code stem-first} to {@code stem-(first+count-1)}. */
    static List<String> ordinals(String stem, int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(ordinal -> stem + "-" + ordinal)
                .toList();
    }

    /** Returns N for the name {@code stem-N}, and -1 for any other. */
    static int ordinal(String stem, String name) {
        String rest = name.startsWith(stem + "-") ? name.substring(stem.length() + 1) : "";
        return rest.matches("0|[1-9][0-9]{0,5}") ? Integer.parseInt(rest) : -1;
    }
}
