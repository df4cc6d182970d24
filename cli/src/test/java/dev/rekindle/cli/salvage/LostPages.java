package dev.rekindle.cli.salvage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * A disk that loses writes. Each page of a file has a random version from the last one to five bursts of writes, and some
 * pages are torn between two versions at sector boundaries.
 */
final class LostPages {
    private static final int SECTOR = 512;

    private LostPages() {}

    /**
     * Copies the last of these directories, and damages the copy.
     *
     * @param versions of one data directory, oldest first
     */
    static Path copy(List<Path> versions, Path to, Random random, boolean alsoWal) throws IOException {
        DataDirs.copy(versions.getLast(), to);
        List<Path> recent = versions.subList(random.nextInt(versions.size() - 1), versions.size());
        mix(recent, to, DataDirs.database(to), random, random.nextDouble(0.05, 1));
        if (alsoWal) {
            Path wal = WalFile.of(to).path();
            mix(recent, to, wal, random, random.nextDouble(0.05, 0.6));
            if (random.nextInt(4) == 0) {
                int page = random.nextInt((int) Files.size(wal) / DataDirs.PAGE);
                DataDirs.overwrite(wal, (long) page * DataDirs.PAGE, new byte[DataDirs.PAGE]);
            }
        }
        return to;
    }

    private static void mix(List<Path> dataDirs, Path dataDir, Path file, Random random, double share)
            throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        var versions = new ArrayList<byte[]>();
        for (Path old : dataDirs) {
            versions.add(Arrays.copyOf(Files.readAllBytes(old.resolve(dataDir.relativize(file))), bytes.length));
        }
        for (int page = 0; page < bytes.length; page += DataDirs.PAGE) {
            if (random.nextDouble() < share) {
                byte[] version = versions.get(random.nextInt(versions.size()));
                boolean torn = random.nextInt(5) == 0;
                for (int at = page; at < page + DataDirs.PAGE; at += SECTOR) {
                    if (!torn || random.nextBoolean()) {
                        System.arraycopy(version, at, bytes, at, SECTOR);
                    }
                }
            }
        }
        Files.write(file, bytes);
    }
}
