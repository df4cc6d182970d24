package dev.rekindle.recovery.partial.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rekindle.recovery.controlplane.EncryptionConfig;
import dev.rekindle.recovery.partial.Outcome;
import dev.rekindle.recovery.partial.PartialRecovery;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.testing.EtcdBinary;
import dev.rekindle.testing.EtcdProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ObjectWriterIT {
    private static final String DISCOVERY = """
            {'metadata': {}, 'items': [{'versions': [{'version': 'v1', 'resources': [
              {'resource': 'configmaps', 'responseKind': {'kind': 'ConfigMap'}, 'scope': 'Namespaced',
               'verbs': ['create', 'list']}]}]}]}
            """;
    private static final String OBJECT = "/api/v1/namespaces/shop/configmaps/env";

    private volatile ByteString live = configMap("compared");

    @Test
    void keepsAnObjectThatChangesAfterTheComparison(@EtcdBinary EtcdProcess etcd, @TempDir Path directory)
            throws Exception {
        etcd.api().put("/registry/configmaps/shop/env", configMap("saved").toStringUtf8());
        Path snapshot = directory.resolve("snapshot.db");
        etcd.etcdctl().snapshotSave(snapshot);
        var request = new ObjectRequest("shop", List.of("configmaps/env"), "shop", false, Optional.empty(), "kubectl");
        try (SnapshotFile file = SnapshotFile.open(snapshot)) {
            var selection = new ObjectSelection(
                    request, file, EncryptionConfig.none(), (method, path, _, _, body) -> answer(method, path, body));
            var run = PartialRecovery.compare(new ObjectRecovery(selection, _ -> {}), PartialRecovery.Mode.REPLACE);
            live = configMap("theirs");

            run.apply();

            assertThat(live).isEqualTo(configMap("theirs"));
            assertThat(run.outcome(run.planned().getFirst()))
                    .contains(Outcome.failed("somebody wrote it after the comparison, so it is kept"));
        }
    }

    /** Answers as an API server that has one ConfigMap. */
    private ApiTransport.Answer answer(String method, String path, byte[] body) {
        if (!path.startsWith(OBJECT)) {
            return new ApiTransport.Answer(200, json(path.equals("/api") ? DISCOVERY : "{'metadata': {}}"));
        }
        ByteString object = method.equals("PUT") ? ByteString.copyFrom(body) : live;
        if (!path.contains("dryRun")) {
            live = object;
        }
        return new ApiTransport.Answer(200, object);
    }

    private static ByteString configMap(String value) {
        return json("""
                {'apiVersion': 'v1', 'kind': 'ConfigMap', 'metadata': {'namespace': 'shop', 'name': 'env', 'uid': 'a'},
                 'data': {'a': '%s'}}
                """.formatted(value));
    }

    private static ByteString json(String text) {
        return ByteString.copyFromUtf8(text.replace('\'', '"'));
    }
}
