package dev.rekindle.recovery.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OwnerUidsTest {
    private static final String DISCOVERY = """
            {'metadata': {}, 'items': [{'versions': [{'version': 'v1', 'resources': [
              {'resource': 'configmaps', 'responseKind': {'kind': 'ConfigMap'}, 'scope': 'Namespaced',
               'verbs': ['create', 'list']}]}]}]}
            """;

    @Test
    void pointsToALivingOwnerAndDropsATerminatingOne() throws Exception {
        Map<String, String> answers = Map.of(
                "/api", DISCOVERY,
                "/api/v1/namespaces/shop/configmaps/living", "{'metadata': {'uid': 'new'}}",
                "/api/v1/namespaces/shop/configmaps/going", "{'metadata': {'uid': 'b', 'deletionTimestamp': 'now'}}");
        var live = new LiveObjects((_, path, _, _, _) ->
                new ApiTransport.Answer(200, json(answers.getOrDefault(path, "{'metadata': {}}"))));
        KubeObject owned = KubeObject.decode("configmaps", json("""
                {'metadata': {'namespace': 'shop', 'name': 'owned', 'ownerReferences': [
                  {'apiVersion': 'v1', 'kind': 'ConfigMap', 'name': 'living', 'uid': 'a'},
                  {'apiVersion': 'v1', 'kind': 'ConfigMap', 'name': 'going', 'uid': 'b'}]}}
                """));

        assertThat(new OwnerUids(live).resolve(owned)).containsExactly(new ObjectName("configmaps", "shop", "going"));
        assertThat(owned.at(ObjectEdits.OWNERS).findValuesAsText("uid")).containsExactly("new");
    }

    private static ByteString json(String text) {
        return ByteString.copyFromUtf8(text.replace('\'', '"'));
    }
}
