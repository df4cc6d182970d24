package dev.rekindle.kubectl.recover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.rekindle.testing.Core;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Deletes one object of every built-in kind that the API server stores, brings it back, and prints the table. */
@Core
class RecoverEveryKindIT extends RecoverFixture {
    private static final String RULES =
            "[{apiGroups: [none.test], apiVersions: [v1], operations: [CREATE], resources: [nothings]}]";

    /** The plural, a name if the kind needs a special one, and the fields. The webhooks match no request. */
    private static final String ROWS = """
            apiservices/v1.every.test spec: {group: every.test, version: v1, groupPriorityMinimum: 1, versionPriority: 1}
            certificatesigningrequests spec: {signerName: every.test/signer, usages: [client auth], request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHTE1EOENBUUF3RERFS01BZ0dBMVVFQXd3QllUQXFNQVVHQXl0bGNBTWhBRENiMjlXRUtLQ2RiZEJBSThnWgpESDFqUjcxUUQ5bUJSdDhSbWJFRFpOVDhvQUF3QlFZREsyVndBMEVBbWpHWENreFJXcjhMWDlJcCtpL3QrNWQzCi8rNE5VbnZKaU9HTEZpL1IxVy9DSjEzSlZBaVIvRmQxVVZRNmszNXM5TG9UQktQTCtDTlJjRnpjaXYvRUNnPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==}
            clusterrolebindings $BINDING
            clusterroles rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]
            configmaps data: {a: b, empty: ''}, binaryData: {c: /w==}, immutable: true
            controllerrevisions revision: 3, data: {a: b}
            cronjobs spec: {schedule: '@daily', jobTemplate: {$JOB}}
            csidrivers spec: {attachRequired: false}
            csinodes spec: {drivers: [{name: every.test, nodeID: one}]}
            csistoragecapacities storageClassName: fast, capacity: 1Gi
            customresourcedefinitions/things.kinds.test spec: {group: kinds.test, scope: Cluster, names: {plural: things, kind: Thing}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
            daemonsets $WORKLOAD
            deployments $WORKLOAD
            deviceclasses spec: {selectors: [{cel: {expression: 'true'}}]}
            endpoints subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{port: 80}]}]
            endpointslices addressType: IPv4, endpoints: [{addresses: [192.0.2.1]}]
            events involvedObject: {kind: Pod, name: one, namespace: $NAMESPACE}, reason: Started
            flowschemas spec: {priorityLevelConfiguration: {name: catch-all}}
            horizontalpodautoscalers spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: one}}
            ingressclasses spec: {controller: every.test/ingress}
            ingresses spec: {tls: [{secretName: one}], defaultBackend: {service: {name: one, port: {number: 80}}}}
            ipaddresses/192.0.2.7 spec: {parentRef: {group: every.test, resource: things, name: one}}
            jobs $JOB
            leases spec: {holderIdentity: me}
            limitranges spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 5Gi}}]}
            mutatingadmissionpolicies spec: {matchConstraints: {resourceRules: $RULES}, reinvocationPolicy: Never, mutations: [{patchType: JSONPatch, jsonPatch: {expression: '[JSONPatch{op: "remove", path: "/a"}]'}}]}
            mutatingadmissionpolicybindings spec: {policyName: one}
            mutatingwebhookconfigurations $WEBHOOK
            namespaces metadata: {labels: {team: blue}}
            networkpolicies spec: {podSelector: {}, ingress: [{}]}
            nodes spec: {podCIDR: 192.0.2.0/24}
            persistentvolumeclaims spec: {storageClassName: '', $CLAIM}
            persistentvolumes spec: {$VOLUME}
            poddisruptionbudgets spec: {minAvailable: 50%, selector: {}}
            pods spec: {$CONTAINERS}
            podtemplates $TEMPLATE
            priorityclasses value: -5
            prioritylevelconfigurations spec: {type: Limited, limited: {nominalConcurrencyShares: 0, limitResponse: {type: Reject}}}
            replicasets $WORKLOAD
            replicationcontrollers spec: {replicas: 0, $TEMPLATE}
            resourceclaims $DEVICES
            resourceclaimtemplates spec: {$DEVICES}
            resourcequotas spec: {hard: {count/nothings.none.test: 1}}
            resourceslices spec: {driver: every.test, allNodes: true, pool: {name: one, resourceSliceCount: 1}, devices: [{name: gpu}]}
            rolebindings $BINDING
            roles rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]
            runtimeclasses handler: runc
            secrets stringData: {a: b, empty: ''}
            serviceaccounts automountServiceAccountToken: false
            servicecidrs spec: {cidrs: [10.96.0.0/16]}
            services spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, targetPort: http}]}
            statefulsets spec: {selector: {matchLabels: {app: web}}, $TEMPLATE, volumeClaimTemplates: [{metadata: {name: data}, spec: {$CLAIM}}]}
            storageclasses provisioner: every.test/disk, parameters: {a: b}
            validatingadmissionpolicies spec: {matchConstraints: {resourceRules: $RULES}, validations: [{expression: 'true'}]}
            validatingadmissionpolicybindings spec: {policyName: one, validationActions: [Deny]}
            validatingwebhookconfigurations $WEBHOOK
            volumeattachments spec: {attacher: every.test, nodeName: one, source: {persistentVolumeName: one}}
            volumeattributesclasses driverName: every.test, parameters: {a: b}
            """.replace(
                    "$BINDING", "roleRef: {kind: ClusterRole, name: one}, subjects: [{kind: User, name: nobody}]")
            .replace(
                    "$WEBHOOK",
                    "webhooks: [{name: a.every.test, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {namespace: one, name: none}}}]")
            .replace("$DEVICES", "spec: {devices: {requests: [{name: gpu, exactly: {deviceClassName: one}}]}}")
            .replace("$RULES", RULES)
            .replace("$JOB", JOB)
            .replace("$WORKLOAD", WORKLOAD)
            .replace("$TEMPLATE", TEMPLATE)
            .replace("$CONTAINERS", CONTAINERS)
            .replace("$CLAIM", CLAIM)
            .replace("$VOLUME", VOLUME);

    @Test
    void bringsBackEveryKindEqual() {
        Map<String, String> versions = storedResources();
        assertThat(ROWS.lines().map(row -> row.replaceFirst("[/ ].*", ""))).containsAll(versions.keySet());
        var paths = new TreeMap<String, String>();
        for (String row : ROWS.replace("$NAMESPACE", namespace).lines().toList()) {
            String[] parts = row.split(" ", 2);
            String name = parts[0].contains("/") ? parts[0] : parts[0] + "/one";
            String version = versions.get(name.replaceFirst("/.*", ""));
            // An older release lacks some kinds.
            if (version != null) {
                paths.put(name, create(version + "/" + name, parts[1]));
            }
        }
        Map<String, JsonNode> before = paths.values().stream().collect(Collectors.toMap(path -> path, this::contents));
        backUp();
        paths.values().forEach(this::delete);
        String[] command = Stream.concat(paths.keySet().stream(), Stream.of("--apply", "-o", "json"))
                .toArray(String[]::new);

        assertThat(recover(0, command).json().at("/results/created").asInt()).isEqualTo(versions.size());

        paths.forEach((name, path) -> {
            assertThat(contents(path)).isEqualTo(before.get(path));
            String plural = name.replaceFirst("/.*", "");
            System.out.printf("| %s | %s | back and equal |%n", plural, versions.get(plural));
        });
        assertThat(recover(0, command).json().at("/states/equal").asInt()).isEqualTo(versions.size());
        paths.values().forEach(this::delete);
        recover(
                0,
                Stream.concat(paths.keySet().stream(), Stream.of("--write-to", directory.toString()))
                        .toArray(String[]::new));
    }

    /** Returns the preferred version of each built-in resource that can be watched. Both groups of events are one resource. */
    private Map<String, String> storedResources() {
        var versions = new TreeMap<String, String>();
        for (JsonNode group : Stream.of("/api", "/apis").flatMap(this::discover).toList()) {
            String name = group.at("/metadata/name").asText();
            for (JsonNode version : group.path("versions")) {
                for (JsonNode resource : version.path("resources")) {
                    if (name.matches("\\w*|.*\\.k8s\\.io")
                            && resource.path("verbs").toString().contains("watch")) {
                        versions.putIfAbsent(
                                resource.path("resource").asText(),
                                (name.isEmpty() ? "" : name + "/")
                                        + version.path("version").asText());
                    }
                }
            }
        }
        return versions;
    }
}
