package dev.rekindle.recovery.objects;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The few protobuf fields that a recovery reads or edits. The numbers are those of {@code generated.proto} in k8s.io/api. */
final class ProtobufFields {
    /**
     * One message a line, with {@code number=name:type} for each field. The default type is string, {@code *} marks a list, and
     * {@code raw} is a message that is not read. Every kind also has the fields of {@code object}.
     */
    private static final String TABLE = """
            envelope 1=type:type 2=object:bytes
            type 1=apiVersion 2=kind
            object 1=metadata:metadata
            metadata 1=name 2=generateName 3=namespace 4=selfLink 5=uid 6=resourceVersion 7=generation:int 8=creationTimestamp:raw
            metadata 9=deletionTimestamp:raw 10=deletionGracePeriodSeconds:int 11=labels:map 12=annotations:map
            metadata 13=ownerReferences:*owner 14=finalizers:*string 15=clusterName 17=managedFields:*manager
            map 1=key 2=value
            bytesMap 1=key 2=value:bytes
            owner 1=kind 3=name 4=uid 5=apiVersion 6=controller:bool 7=blockOwnerDeletion:bool
            manager 1=manager 2=operation 8=subresource
            named 1=name
            reference 1=localObjectReference:named
            phase 1=phase
            Status 3=message

            ConfigMap 2=data:map 3=binaryData:bytesMap 4=immutable:bool
            Secret 2=data:bytesMap 3=type 5=immutable:bool
            ServiceAccount 3=imagePullSecrets:*named
            Service 2=spec:service
            service 1=ports:*port 2=selector:map 3=clusterIP 4=type 12=healthCheckNodePort:int 18=clusterIPs:*string
            port 5=nodePort:int
            Ingress 2=spec:ingress
            ingress 2=tls:*tls
            tls 2=secretName
            RoleBinding 2=subjects:*subject 3=roleRef:role
            ClusterRoleBinding 3=roleRef:role
            subject 1=kind 4=namespace
            role 2=kind 3=name
            PersistentVolumeClaim 1=metadata:metadata 2=spec:claim
            claim 3=volumeName
            PersistentVolume 2=spec:persistentVolume 3=status:phase
            persistentVolume 4=claimRef:claimRef 5=persistentVolumeReclaimPolicy
            claimRef 2=namespace 3=name 4=uid 6=resourceVersion

            Deployment 2=spec:replicated
            ReplicaSet 2=spec:replicated
            ReplicationController 2=spec:replicated
            replicated 1=replicas:int 3=template:Pod
            DaemonSet 2=spec:daemon
            daemon 2=template:Pod
            StatefulSet 2=spec:stateful
            stateful 1=replicas:int 3=template:Pod 4=volumeClaimTemplates:*PersistentVolumeClaim 11=ordinals:ordinals
            ordinals 1=start:int
            CronJob 2=spec:cron
            cron 5=jobTemplate:Job
            Job 2=spec:job 3=status:jobStatus
            job 4=selector:raw 5=manualSelector:bool 6=template:Pod
            jobStatus 1=conditions:*condition
            condition 1=type 2=status

            Pod 1=metadata:metadata 2=spec:pod 3=status:phase
            pod 1=volumes:*volume 2=containers:*container 8=serviceAccountName 10=nodeName 15=imagePullSecrets:*named
            pod 20=initContainers:*container 24=priorityClassName 34=ephemeralContainers:*raw
            container 2=image 7=env:*env 19=envFrom:*envFrom
            env 3=valueFrom:valueFrom
            valueFrom 3=configMapKeyRef:reference 4=secretKeyRef:reference
            envFrom 2=configMapRef:reference 3=secretRef:reference
            volume 2=volumeSource:source
            source 6=secret:secretVolume 10=persistentVolumeClaim:claimVolume 19=configMap:reference 26=projected:projected
            secretVolume 1=secretName
            claimVolume 1=claimName
            projected 1=sources:*projection
            projection 1=secret:reference 3=configMap:reference
            """;

    private static final Map<String, Map<Integer, Field>> MESSAGES = parse();

    record Field(int number, String name, boolean repeated, String type) {
        boolean isMap() {
            return type.equals("map") || type.equals("bytesMap");
        }
    }

    private ProtobufFields() {}

    static Map<Integer, Field> ofMessage(String message) {
        return MESSAGES.getOrDefault(message, Map.of());
    }

    static Map<Integer, Field> ofKind(String kind) {
        var fields = new TreeMap<>(ofMessage("object"));
        fields.putAll(ofMessage(kind));
        return fields;
    }

    private static Map<String, Map<Integer, Field>> parse() {
        var messages = new HashMap<String, Map<Integer, Field>>();
        Pattern syntax = Pattern.compile("(\\d+)=(\\w+):?(\\*?)(\\w*)");
        TABLE.lines()
                .forEach(line -> syntax.matcher(line).results().forEach(found -> {
                    var field = new Field(
                            Integer.parseInt(found.group(1)),
                            found.group(2),
                            !found.group(3).isEmpty(),
                            found.group(4).isEmpty() ? "string" : found.group(4));
                    messages.computeIfAbsent(line.substring(0, line.indexOf(' ')), _ -> new TreeMap<>())
                            .put(field.number(), field);
                }));
        return messages;
    }
}
