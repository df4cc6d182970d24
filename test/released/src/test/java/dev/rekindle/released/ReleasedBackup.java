package dev.rekindle.released;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A stored backup that a release created. */
record ReleasedBackup(Release release, Path manifest) {

    /** Returns the backups of all releases. */
    static Stream<ReleasedBackup> all() {
        return Release.all().stream()
                .flatMap(release -> release.filesOf("store").stream()
                        .filter(file -> file.toString().endsWith(".manifest.json"))
                        .map(file -> new ReleasedBackup(release, file)));
    }

    JsonNode json() {
        return Release.parse(Release.text(manifest));
    }

    /**
     * Returns the CLI options with the backup's URL and keys. It has two recipients; {@link JsonOutputIT} uses the other
     * one's key.
     */
    List<String> options() {
        var options = new ArrayList<>(List.of(
                "--from",
                manifest.resolveSibling(json().at("/object/key").asText())
                        .toUri()
                        .toString()));
        if (json().at("/encoding/encryption").isObject()) {
            options.addAll(
                    List.of("--decrypt-key", release.file("keys/escrow.key").toString()));
        }
        if (Files.exists(manifest.resolveSibling(manifest.getFileName() + ".sig"))) {
            options.addAll(
                    List.of("--verify-key", release.file("keys/signing.pub").toString()));
        }
        return options;
    }

    /** Returns the display name, such as {@code a26fbee: plain-20261222T232558Z.db}. */
    @Override
    public String toString() {
        return release + ": " + json().at("/object/key").asText();
    }
}
