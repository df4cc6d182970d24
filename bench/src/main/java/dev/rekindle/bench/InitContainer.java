package dev.rekindle.bench;

import dev.rekindle.objectstore.ReadTicket;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.url.StoreUrl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Prepares runs of {@code restore-localize} in its image, each with a new ticket and an empty data directory. */
record InitContainer(UnpackedImage image, Workspace workspace) {
    private static final Invocation ARGUMENTS = Invocation.of(
            "--token=bench",
            "--role=Seed",
            "--ticket-dir=/ticket",
            "--",
            "etcd",
            "--name=default",
            "--data-dir=/tmp/data",
            "--initial-cluster=default=http://localhost:2380",
            "--initial-advertise-peer-urls=http://localhost:2380");

    /** Returns a restore of a stored object, with a presigned URL as the operator passes it. */
    Invocation restore(S3Server server, String key) throws IOException, InterruptedException {
        StoreUrl.Opened opened = StoreUrl.parse(server.url(key)).openObject(System.getenv());
        try (var store = opened.store()) {
            StoredObject object = store.head(opened.key()).orElseThrow();
            ReadTicket signed = store.ticket(object.key(), object.version(), Duration.ofHours(1));
            Invocation command = restore(signed.url().toString(), object.size());
            for (Map.Entry<String, String> header : signed.headers().entrySet()) {
                Files.writeString(ticket().resolve("header." + header.getKey()), header.getValue());
            }
            return command;
        }
    }

    /** Returns a restore of {@code size} bytes from a URL. */
    Invocation restore(String url, long size) throws IOException, InterruptedException {
        deleteData();
        Invocation.of("rm", "-rf", ticket()).run();
        Files.createDirectory(ticket());
        Files.writeString(ticket().resolve("url"), url);
        Files.writeString(ticket().resolve("size"), Long.toString(size));
        if (url.startsWith("https:")) {
            Files.copy(workspace.certificates().resolve("public.crt"), ticket().resolve("ca"));
        }
        return image.entrypoint().wrap(ARGUMENTS);
    }

    void deleteData() throws IOException, InterruptedException {
        Invocation.of("rm", "-rf", image.root().resolve("tmp/data")).run();
    }

    private Path ticket() {
        return image.root().resolve("ticket");
    }
}
