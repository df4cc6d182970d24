package dev.rekindle.controller.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.controller.discovery.DiscoveryScan.SkipMessages;
import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectVersion;
import dev.rekindle.objectstore.StoredObject;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NewestSnapshotsTest {
    private static final Instant STORED = Instant.parse("2026-11-27T00:00:00Z");

    @Test
    void sharesTotalLimitEquallyBetweenEtcds() {
        var newest = new NewestSnapshots(4, 6, _ -> true, new SkipMessages());
        for (int day = 1; day <= 9; day++) {
            add(newest, "a/many/b-2026110" + day + "T000000Z.db");
            add(newest, "b/many/b-2026110" + day + "T000000Z.db");
        }
        add(newest, "c/few/b-20260101T000000Z.db");

        assertThat(newest.keys().map(ObjectKey::value))
                .containsExactly(
                        "a/many/b-20261109T000000Z.db",
                        "a/many/b-20261108T000000Z.db",
                        "b/many/b-20261109T000000Z.db",
                        "b/many/b-20261108T000000Z.db",
                        "c/few/b-20260101T000000Z.db");
        assertThat(newest.describeLimits()).contains("at most 2 each", "limited to 6 in total");
        assertThat(newest.listed()).isEqualTo(19);
    }

    @Test
    void ignoresCopiesOfTheControlPlane() {
        var notes = new SkipMessages();
        var newest = new NewestSnapshots(1, _ -> true, notes);

        add(newest, "control_plane/m1/backup-20261101T000000Z.db.gz.enc");
        add(newest, "control_plane/m1/backup-20261101T000000Z.files.tar.gz.enc");

        assertThat(newest.listed() + newest.foreign() + newest.elsewhere()).isZero();
        assertThat(notes.all()).isEmpty();
    }

    @Test
    void limitsEtcdsPerNamespace() {
        var newest = new NewestSnapshots(1, 5000, _ -> true, new SkipMessages());
        for (int i = 0; i < 1200; i++) {
            add(newest, "a/e" + i + "/b-20261101T000000Z.db");
        }
        add(newest, "b/edge/b-20261101T000000Z.db");

        assertThat(newest.keys().map(ObjectKey::value)).hasSize(1001).contains("b/edge/b-20261101T000000Z.db");
        assertThat(newest.describeLimits()).isEqualTo("200 skipped because there are too many etcds, ");
        assertThat(newest.elsewhere())
                .as("no namespace that comes would bring them")
                .isZero();
    }

    @Test
    void ignoresFutureTimestampInName() {
        var newest = new NewestSnapshots(1, 5000, _ -> true, new SkipMessages());
        add(newest, "a/edge/x-99990101T000000Z.db", STORED.minusSeconds(60));
        add(newest, "a/edge/b-20261127T000000Z.db", STORED);

        assertThat(newest.keys().map(ObjectKey::value)).containsExactly("a/edge/b-20261127T000000Z.db");
    }

    private static void add(NewestSnapshots newest, String key) {
        add(newest, key, STORED);
    }

    private static void add(NewestSnapshots newest, String key, Instant stored) {
        newest.add(new StoredObject(
                new ObjectKey(key), new ObjectVersion("1"), 1, Optional.empty(), Metadata.NONE, stored));
    }
}
