package dev.rekindle.policy;

import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A {@code RestoreInjection} as the controller writes it.
 *
 * @param uid of the owner; empty to omit it
 * @param roles by pod name
 * @param liftedProbes the probes to remove from the etcd container
 * @param held the pods that must not be created yet
 */
record TestInjection(
        String name,
        String token,
        String container,
        List<String> pods,
        Map<String, String> roles,
        String kind,
        String owner,
        String uid,
        List<String> liftedProbes,
        List<String> held) {

    /** Returns an injection with the role Member for pods 0 to 2 and the dry-run pod. */
    static TestInjection of(SamplePod shape) {
        OwnerReference owner = shape.owner();
        String stem = owner.getName() + "-";
        return new TestInjection(
                "after-outage",
                "7f3k2m9q",
                "etcd",
                List.of(stem + "0", stem + "1", stem + "2", stem + "rekindle-probe"),
                Map.of(),
                owner.getKind(),
                owner.getName(),
                "",
                List.of(),
                List.of());
    }

    TestInjection named(String name, String token) {
        return new TestInjection(name, token, container, pods, roles, kind, owner, uid, liftedProbes, held);
    }

    TestInjection inContainer(String container) {
        return new TestInjection(name, token, container, pods, roles, kind, owner, uid, liftedProbes, held);
    }

    TestInjection withRole(String pod, String role) {
        var roles = new TreeMap<>(this.roles);
        roles.put(pod, role);
        return new TestInjection(name, token, container, pods, roles, kind, owner, uid, liftedProbes, held);
    }

    TestInjection ofUid(String uid) {
        return new TestInjection(name, token, container, pods, roles, kind, owner, uid, liftedProbes, held);
    }

    TestInjection withoutProbes(String... lifted) {
        return new TestInjection(name, token, container, pods, roles, kind, owner, uid, List.of(lifted), held);
    }

    TestInjection holding(String... pods) {
        return new TestInjection(
                name, token, container, this.pods, roles, kind, owner, uid, liftedProbes, List.of(pods));
    }

    String ticket() {
        return name + "-ticket";
    }

    /** Returns the request body. */
    Map<String, Object> json() {
        var owned = new TreeMap<String, Object>(Map.of("kind", kind, "name", owner));
        if (!uid.isEmpty()) {
            owned.put("uid", uid);
        }
        var each = new ArrayList<Map<String, String>>();
        roles.forEach((pod, role) -> each.add(Map.of("pod", pod, "role", role)));
        var spec = new LinkedHashMap<String, Object>();
        spec.put("restore", name);
        spec.put("token", token);
        spec.put("container", container);
        spec.put("podNames", pods);
        spec.put("roles", each);
        spec.put("owner", owned);
        spec.put("ticketSecret", ticket());
        if (!liftedProbes.isEmpty()) {
            spec.put("liftedProbes", liftedProbes);
        }
        if (!held.isEmpty()) {
            spec.put("heldPods", held);
        }
        return Map.of(
                "apiVersion",
                "internal.rekindle.dev/v1alpha1",
                "kind",
                "RestoreInjection",
                "metadata",
                Map.of("name", name),
                "spec",
                spec);
    }
}
