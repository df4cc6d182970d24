package dev.rekindle.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.objectstore.Metadata;
import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.ObjectStoreException.Kind;
import dev.rekindle.objectstore.StoredObject;
import dev.rekindle.objectstore.Upload;
import dev.rekindle.objectstore.file.FileStore;
import dev.rekindle.repository.catalogue.BackupState.ObjectWithoutManifest;
import dev.rekindle.repository.catalogue.BackupState.SignatureWithoutManifest;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.catalogue.CatalogueEntry;
import dev.rekindle.repository.catalogue.CatalogueReader;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.TestKey;
import dev.rekindle.testing.Core;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Core
class PublicationIT {
    private static final Instant TIME = Instant.parse("2026-11-16T02:00:00Z");
    private static final BackupKeys KEYS = BackupKeys.of(ObjectPrefix.ROOT, "ns", "main", "daily", TIME);

    @TempDir
    private Path directory;

    private FileStore store;
    private TestKey key;
    private Manifest manifest;

    /** Simulates a crash that bypasses exception handlers. */
    private static final class Crash extends Error {
        private static final long serialVersionUID = 1L;
    }

    @BeforeEach
    void storeAnObject() throws IOException {
        store = FileStore.open(Files.createDirectory(directory.resolve("store")));
        key = TestKey.in(directory, "key");
        byte[] snapshot = StoredBackups.snapshot();
        StoredObject stored = new StoredBackups(store).putObject(KEYS.object(), snapshot);
        manifest = StoredBackups.manifest(stored, StoredBackups.scan(snapshot), TIME);
    }

    @Test
    void writesSignatureBeforeManifest() throws IOException {
        var crashing = new ForwardingStore(store) {
            @Override
            public Upload create(ObjectKey asked, Metadata metadata, long bytes) throws ObjectStoreException {
                if (asked.equals(KEYS.manifest())) {
                    throw new Crash();
                }
                return super.create(asked, metadata, bytes);
            }
        };

        assertThatThrownBy(() -> new Publication(crashing, Optional.of(key.signer())).write(KEYS, manifest))
                .isInstanceOf(Crash.class);

        Catalogue left = new CatalogueReader(store, Optional.empty()).read(ObjectPrefix.ROOT);
        assertThat(left.entries())
                .extracting(CatalogueEntry::state)
                .containsExactlyInAnyOrder(new ObjectWithoutManifest(), new SignatureWithoutManifest());
    }

    @Test
    void acceptsStoredManifestAfterLostResponse() throws IOException {
        new Publication(losingAnswers(), Optional.of(key.signer())).write(KEYS, manifest);

        assertThat(new CatalogueReader(store, Optional.empty())
                        .read(ObjectPrefix.ROOT)
                        .summary()
                        .verified())
                .isEqualTo(1);
    }

    @Test
    void rejectsForeignManifestAfterLostResponse() throws IOException {
        new StoredBackups(store).putObject(KEYS.manifest().value(), "another manifest");
        var losing = new ForwardingStore(store) {
            @Override
            public Upload create(ObjectKey asked, Metadata metadata, long bytes) throws ObjectStoreException {
                throw new ObjectStoreException(Kind.OUTCOME_UNKNOWN, "the answer was lost");
            }
        };

        assertThatThrownBy(() -> new Publication(losing, Optional.empty()).write(KEYS, manifest))
                .hasMessage("the answer was lost");
    }

    /** One attempt stalls while another finishes. In an unversioned bucket, equal content has the same version. */
    @Test
    void keepsObjectReferencedByAnotherAttempt() throws IOException {
        var publication = new Publication(store, Optional.empty());
        publication.write(KEYS, manifest);
        StoredObject stored = store.head(KEYS.object()).orElseThrow();

        publication.withdraw(KEYS, stored, new ObjectStoreException(Kind.ALREADY_EXISTS, "another was faster"));

        assertThat(store.head(KEYS.object())).isPresent();
    }

    /** Two copies of a backup share manifest and signature, so the later attempt must not delete them. */
    @Test
    void keepsSignatureOfIdenticalManifest() throws IOException {
        new Publication(store, Optional.of(key.signer())).write(KEYS, manifest);
        var away = new ForwardingStore(store) {
            @Override
            public Upload create(ObjectKey asked, Metadata metadata, long bytes) throws ObjectStoreException {
                if (asked.equals(KEYS.manifest())) {
                    throw new ObjectStoreException(Kind.UNAVAILABLE, "the store is away");
                }
                return super.create(asked, metadata, bytes);
            }
        };

        assertThatThrownBy(() -> new Publication(away, Optional.of(key.signer())).write(KEYS, manifest))
                .hasMessage("the store is away");

        assertThat(store.head(KEYS.signature())).isPresent();
    }

    private ForwardingStore losingAnswers() {
        return new ForwardingStore(store) {
            @Override
            public Upload create(ObjectKey asked, Metadata metadata, long bytes) throws ObjectStoreException {
                return new UnansweredUpload(
                        super.create(asked, metadata, bytes),
                        () -> new ObjectStoreException(Kind.OUTCOME_UNKNOWN, "the answer was lost"));
            }
        };
    }
}
