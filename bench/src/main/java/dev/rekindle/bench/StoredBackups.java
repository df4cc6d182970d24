package dev.rekindle.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Provides a real backup of each snapshot. It is cached beside the snapshot, and both servers get hard links to it. */
record StoredBackups(Programs programs, Workspace workspace, S3Server tls, S3Server http) {
    /** Returns the key of the snapshot's backup, and takes the backup first if the cache has none. */
    String provide(Path snapshot) throws IOException, InterruptedException {
        String prefix = snapshot.getFileName() + ".backup";
        Path cached = snapshot.resolveSibling(prefix);
        if (!Files.exists(cached)) {
            System.err.println("creating a backup in " + cached);
            workspace.emptyVolume();
            Programs.restoreFile(programs.rekindle(), snapshot, workspace.data())
                    .run();
            try (var _ = LiveEtcd.start(programs.etcd(), workspace.data())) {
                programs.backUp(http.url(prefix + "/")).run();
            }
            Files.move(http.files(prefix), cached);
        }
        for (S3Server server : List.of(tls, http)) {
            if (!Files.exists(server.files(prefix))) {
                Invocation.of("cp", "--archive", "--link", cached, server.files(prefix))
                        .run();
            }
        }
        try (Stream<Path> objects = Files.list(cached)) {
            return objects.map(path -> prefix + "/" + path.getFileName())
                    .filter(key -> key.endsWith(".db"))
                    .findFirst()
                    .orElseThrow(() -> new IOException(cached + " contains no backup; delete it and run again"));
        }
    }
}
