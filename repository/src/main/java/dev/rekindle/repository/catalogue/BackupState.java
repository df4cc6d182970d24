package dev.rekindle.repository.catalogue;

import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.Manifest.Difference;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The state of a catalogue entry, derived from names, sizes and manifests. The snapshot is not read: its content was
 * verified when it was stored, and is verified again on every read.
 */
public sealed interface BackupState {

    /** An object and the manifest that describes it: key and size agree. */
    record Complete(Manifest manifest) implements BackupState {}

    /** Appears complete, but a verification or drill found that it does not match its manifest. */
    record Suspect(Manifest manifest, String reason) implements BackupState {}

    /** A snapshot without a manifest: a running or interrupted backup, or a manual copy. */
    record ObjectWithoutManifest() implements BackupState {}

    /** A manifest whose object is missing, after an interrupted deletion or data loss. */
    record ManifestWithoutObject(Manifest manifest) implements BackupState {}

    /**
     * The manifest cannot be read or parsed, or a part of the backup is a symbolic link.
     *
     * @param failure why the backup could not be checked; empty if the manifest was read and is invalid
     */
    record ManifestUnreadable(String reason, Optional<ObjectStoreException> failure) implements BackupState {
        /** Creates the state of a manifest that was read and is invalid. */
        public ManifestUnreadable(String reason) {
            this(reason, Optional.empty());
        }
    }

    /** The manifest describes a different object. */
    record ManifestOfAnother(Manifest manifest, List<Difference> differences) implements BackupState {
        public ManifestOfAnother {
            differences = List.copyOf(differences);
        }
    }

    /** A signature whose manifest was never written. */
    record SignatureWithoutManifest() implements BackupState {}

    /** Temporary data of a drill, which deletes it. */
    record OfADrill() implements BackupState {}

    /** An object that does not have a backup name. */
    record Foreign() implements BackupState {}

    /** Returns the manifest, if it was readable. */
    default Optional<Manifest> readManifest() {
        return switch (this) {
            case Complete(Manifest manifest) -> Optional.of(manifest);
            case Suspect suspect -> Optional.of(suspect.manifest());
            case ManifestWithoutObject(Manifest manifest) -> Optional.of(manifest);
            case ManifestOfAnother other -> Optional.of(other.manifest());
            case ObjectWithoutManifest _, ManifestUnreadable _, SignatureWithoutManifest _, OfADrill _, Foreign _ ->
                Optional.empty();
        };
    }

    /** Returns whether the entry is unrelated to backups and can be left out of messages. */
    default boolean isUnrelated() {
        return switch (this) {
            case OfADrill _, Foreign _ -> true;
            case Complete _,
                    Suspect _,
                    ObjectWithoutManifest _,
                    ManifestWithoutObject _,
                    ManifestUnreadable _,
                    ManifestOfAnother _,
                    SignatureWithoutManifest _ -> false;
        };
    }

    /** Describes the state for users. */
    default String explanation() {
        return switch (this) {
            case Complete _ -> "complete";
            case Suspect suspect -> "suspect: " + suspect.reason();
            case ObjectWithoutManifest _ -> "a snapshot without a manifest";
            case ManifestWithoutObject _ -> "a manifest whose object is missing";
            case ManifestUnreadable(String reason, var failure) ->
                (failure.isPresent() ? "could not be checked: " : "its manifest cannot be read: ") + reason;
            case ManifestOfAnother other ->
                "its manifest describes another object: "
                        + other.differences().stream().map(Object::toString).collect(Collectors.joining("; "));
            case SignatureWithoutManifest _ -> "a signature without its manifest";
            case OfADrill _ -> "belongs to a drill, which deletes it when it ends";
            case Foreign _ -> "not named as a backup";
        };
    }
}
