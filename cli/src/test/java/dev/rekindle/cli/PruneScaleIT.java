package dev.rekindle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.rekindle.testing.CommandResult;
import dev.rekindle.testing.EtcdBinary;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.store.ObjectStore;
import dev.rekindle.testing.store.S3Bucket;
import dev.rekindle.testing.store.S3Request;
import dev.rekindle.testing.store.StoreServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prunes a directory of 10,000 objects with a 64 MiB heap and prints the duration. */
@Tag("soak")
class PruneScaleIT {
    private static final int BACKUPS = 5_000;
    private static final int KEPT = 100;
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path directory;

    @Test
    void prunesAmongTenThousandObjects(@ObjectStore(StoreServer.MINIO) S3Bucket bucket, @EtcdBinary EtcdProcess etcd)
            throws IOException {
        String store = "s3://" + bucket.name() + "/prod/?endpoint="
                + bucket.server().endpoint() + "&access-key-file="
                + Files.writeString(directory.resolve("id"), bucket.server().accessKey()) + "&secret-key-file="
                + Files.writeString(directory.resolve("secret"), bucket.server().secretKey());
        etcd.api().put("greeting", "hello");
        JsonNode real = CommandLineRun.of("backup", "--endpoints", etcd.clientUrl(), "--to", store, "-o", "json")
                .orFail()
                .json();
        fill(bucket, "prod/" + real.path("key").asText());

        JsonNode plan = run("plan", "prune", store, "--keep-last", KEPT, "--min-age", "1ms", "--dry-run");
        JsonNode done =
                run("100 removed", "prune", store, "--keep-last", KEPT, "--min-age", "1ms", "--max-deletes", 100);

        assertThat(plan.path("backups")).hasSize(BACKUPS);
        assertThat(done.path("backups").findValuesAsText("outcome").stream().filter("removed"::equals))
                .as(
                        "notes %s, last %s",
                        done.path("notes"), done.path("backups").path(BACKUPS - 1))
                .hasSize(100);
        assertThat(bucket.server().requests().keys(bucket.name())).hasSize(2 * (BACKUPS - 100));
    }

    private static JsonNode run(String what, Object... words) {
        CommandResult result = RealProcess.command(words)
                .with(List.of("-o", "json"))
                .environment("JAVA_TOOL_OPTIONS", "-Xmx64m")
                .within(Duration.ofMinutes(10))
                .run()
                .orFail();
        System.out.println(what + ": " + result.took().toMillis() + " ms in a heap of 64 MiB");
        return result.json();
    }

    /** Adds copies of the backup at hourly intervals in the past, each with its own manifest. */
    private static void fill(S3Bucket bucket, String key) throws IOException {
        byte[] snapshot = bucket.server().requests().get(bucket.name(), key);
        JsonNode manifest = JSON.readTree(bucket.server().requests().get(bucket.name(), manifest(key)));
        IntStream.range(1, BACKUPS).parallel().forEach(i -> {
            Instant started = Instant.parse(
                            manifest.path("time").path("started").asText())
                    .minus(Duration.ofHours(i));
            String earlier = "prod/backup-" + STAMP.format(started) + ".db";
            String version = bucket.server()
                    .requests()
                    .sendOrFail(S3Request.of("PUT", "/" + bucket.name() + "/" + earlier)
                            .body(snapshot))
                    .headers()
                    .firstValue("etag")
                    .orElseThrow()
                    .replace("\"", "");
            ObjectNode own = manifest.deepCopy();
            own.withObject("/object")
                    .put("key", earlier.substring("prod/".length()))
                    .put("version", version);
            own.withObject("/time")
                    .put("started", started.toString())
                    .put("finished", started.plusSeconds(1).toString());
            bucket.server()
                    .requests()
                    .put(bucket.name(), manifest(earlier), own.toString().getBytes(StandardCharsets.UTF_8));
        });
    }

    private static String manifest(String key) {
        return key.replaceFirst("\\.db$", ".manifest.json");
    }
}
