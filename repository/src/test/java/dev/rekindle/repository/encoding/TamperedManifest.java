package dev.rekindle.repository.encoding;

import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.ManifestException;
import dev.rekindle.repository.manifest.ManifestJson;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;

/** A manifest that someone changed in its store. */
final class TamperedManifest {
    private TamperedManifest() {}

    static Manifest of(Manifest manifest, UnaryOperator<String> edit) {
        String json = new String(ManifestJson.write(manifest), StandardCharsets.UTF_8);
        try {
            return ManifestJson.read(edit.apply(json).getBytes(StandardCharsets.UTF_8), "edited");
        } catch (ManifestException e) {
            throw new IllegalStateException(e);
        }
    }
}
