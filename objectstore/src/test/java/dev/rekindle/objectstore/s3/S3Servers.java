package dev.rekindle.objectstore.s3;

import dev.rekindle.testing.store.Minio;
import dev.rekindle.testing.store.S3Server;
import dev.rekindle.testing.store.SeaweedFs;
import dev.rekindle.testing.store.VersityGw;
import java.util.LinkedHashMap;
import java.util.Map;

/** The servers for the contract tests: MinIO for every change, all of them in {@code hack/soak}. */
final class S3Servers {
    private S3Servers() {}

    /** Returns the servers by product name. */
    static Map<String, S3Server> all() {
        var servers = new LinkedHashMap<String, S3Server>();
        servers.put("MinIO", Minio.shared());
        servers.put("versitygw", VersityGw.shared());
        servers.put("SeaweedFS", SeaweedFs.shared());
        return servers;
    }
}
