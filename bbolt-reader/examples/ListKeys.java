import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rekindle.snapshot.Row;
import dev.rekindle.snapshot.ScanOptions;
import dev.rekindle.snapshot.ScanProgress;
import dev.rekindle.snapshot.SnapshotFile;
import java.nio.file.Path;

/** Verifies an etcd snapshot and lists the keys with a prefix. Arguments: SNAPSHOT PREFIX. */
public class ListKeys {
    public static void main(String[] args) throws Exception {
        try (SnapshotFile snapshot = SnapshotFile.open(Path.of(args[0]))) {
            snapshot.scan(ScanOptions.snapshot(), ScanProgress.SILENT); // throws if the snapshot is damaged
            System.out.println("revision " + snapshot.revision());
            for (Row row : snapshot.list(args[1].getBytes(UTF_8))) {
                System.out.println(new String(row.keyBytes(), UTF_8) + ": " + snapshot.value(row).byteSize() + " bytes");
            }
        }
    }
}
