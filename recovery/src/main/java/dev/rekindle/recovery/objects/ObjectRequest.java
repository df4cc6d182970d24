package dev.rekindle.recovery.objects;

import java.util.List;
import java.util.Optional;

/**
 * What to bring back.
 *
 * @param names each {@code TYPE} or {@code TYPE/NAME}; none for the whole namespace
 * @param targetNamespace where the objects of {@code namespace} go
 * @param etcdPrefix the API server's {@code --etcd-prefix}, if the snapshot holds several clusters
 * @param kubectl how a printed command starts, with the flags that choose the cluster
 */
public record ObjectRequest(
        String namespace,
        List<String> names,
        String targetNamespace,
        boolean withDependencies,
        Optional<String> etcdPrefix,
        String kubectl) {
    boolean isMoving() {
        return !namespace.equals(targetNamespace);
    }

    /** Returns the name that an object of the backup gets. */
    ObjectName target(ObjectName source) {
        if (source.equals(ObjectName.global(ObjectName.NAMESPACES, namespace))) {
            return ObjectName.global(ObjectName.NAMESPACES, targetNamespace);
        }
        return source.namespace().isEmpty()
                ? source
                : new ObjectName(source.resource(), targetNamespace, source.name());
    }
}
