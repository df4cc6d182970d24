package dev.rekindle.recovery.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rekindle.source.failure.CommandFailedException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerminationAdviceTest {
    private static final String WAIT = "wait until it is gone";
    private static final String COMMAND = "kubectl --context prod patch persistentvolumes/disk -p ";
    private static final String CLAIMS = "/api/v1/namespaces/shop/persistentvolumeclaims";
    private static final String VOLUME = "/api/v1/persistentvolumes/disk";
    private static final String CLAIM = """
            {'metadata': {'namespace': 'shop', 'name': 'data', 'deletionTimestamp': 'now', 'ownerReferences': [{'uid': 'owner'}]},
             'spec': {'volumeName': 'disk'}}
            """;
    private static final String DISCOVERY = """
            {'metadata': {}, 'items': [{'versions': [{'version': 'v1', 'resources': [
              {'resource': 'persistentvolumes', 'verbs': ['create', 'list']},
              {'resource': 'persistentvolumeclaims', 'verbs': ['create', 'list'], 'scope': 'Namespaced'}]}]}]}
            """;

    /** Answers by path. All other paths are forbidden. */
    private final Map<String, String> answers = new HashMap<>(Map.ofEntries(
            Map.entry("/api", DISCOVERY),
            Map.entry("/apis", "{'metadata': {}}"),
            Map.entry(CLAIMS, "{'metadata': {}, 'items': [" + CLAIM + "]}"),
            Map.entry(CLAIMS + "/data", CLAIM)));

    @ParameterizedTest
    @CsvSource({
        "persistentvolumeclaims, shop, data, volumeName, disk, Delete, true",
        "persistentvolumeclaims, shop, data, volumeName, disk, Recycle, true",
        "persistentvolumeclaims, shop, data, volumeName, disk, Retain, false",
        "persistentvolumeclaims, shop, unbound, volumeName, '', Delete, false",
        "persistentvolumes, '', disk, '', '', Delete, true",
        "namespaces, '', shop, '', '', Delete, true",
        "namespaces, '', shop, '', '', Retain, false",
        "statefulsets.apps, shop, owner, '', '', Delete, true",
        "pods, shop, web, claimName, data, Delete, true",
        "pods, shop, web, claimName, other, Delete, false"
    })
    void advisesWaitingOnlyIfNoDataIsDeleted(
            String resource, String namespace, String name, String field, String value, String policy, boolean deletes)
            throws Exception {
        answers.put(VOLUME, "{'metadata': {}, 'spec': {'persistentVolumeReclaimPolicy': '" + policy + "'}}");
        String advice = advice(
                resource,
                "{'metadata': {'namespace': '%s', 'name': '%s', 'uid': '%s'}, 'spec': {'%s': '%s'}}"
                        .formatted(namespace, name, name, field, value));
        assertThat(advice).contains(deletes ? COMMAND : WAIT).doesNotContain(deletes ? WAIT : COMMAND);
    }

    @Test
    void warnsIfVolumesOrClaimsCannotBeRead() throws Exception {
        assertThat(advice(ObjectName.CLAIMS, CLAIM))
                .contains("MAY BE DELETED", "administrator", COMMAND)
                .doesNotContain(WAIT);
        answers.remove(CLAIMS);
        assertThat(advice(ObjectName.NAMESPACES, "{'metadata': {'name': 'shop'}}"))
                .contains("administrator", "Retain")
                .doesNotContain(WAIT);
    }

    private String advice(String resource, String object) throws CommandFailedException, RefusedException {
        var live = new LiveObjects((_, path, _, _, _) -> {
            String body = answers.getOrDefault(path.replaceFirst("\\?.*", ""), "");
            return new ApiTransport.Answer(body.isEmpty() ? 403 : 200, json(body));
        });
        var advice = new TerminationAdvice(live, "kubectl --context prod");
        return String.join("\n", advice.notes(KubeObject.decode(resource, json(object))));
    }

    private static ByteString json(String text) {
        return ByteString.copyFromUtf8(text.replace('\'', '"'));
    }
}
