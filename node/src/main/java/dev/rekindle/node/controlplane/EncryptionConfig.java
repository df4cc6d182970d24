package dev.rekindle.node.controlplane;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import software.pando.crypto.nacl.SecretBox;

/** The API server's EncryptionConfiguration. A key is named {@code provider:name}, such as {@code aescbc:key1}. */
public final class EncryptionConfig {
    /** Precedes an encrypted value (k8s.io/apiserver, {@code pkg/server/options/encryptionconfig}). */
    private static final Pattern HEADER = Pattern.compile("k8s:enc:([a-z]+):v[12]:([^:]+):");

    private static final int MAX_HEADER_BYTES = 512;
    private static final int CBC_IV_BYTES = 16;
    private static final int GCM_NONCE_BYTES = 12;
    private static final int GCM_TAG_BITS = 128;
    private static final int SECRETBOX_NONCE_BYTES = 24;

    private final Set<String> resources = new TreeSet<>();

    /** Two groups of resources may use one name for different keys. A KMS provider has no secret. */
    private final Map<String, Set<String>> secrets = new HashMap<>();

    private EncryptionConfig() {}

    /** Reads the file. Without one, there are no keys. */
    public static EncryptionConfig read(NodeRoot root, Optional<String> file) throws IOException {
        return file.isPresent() ? of(root.yaml(file.get())) : none();
    }

    /** Reads a JSON or YAML file that a user has named. */
    public static EncryptionConfig read(Path file) throws IOException {
        JsonNode document = NodeRoot.parseYaml(Files.readAllBytes(file), file.toString());
        if (!document.at("/resources/0/providers").isArray()) {
            throw new IOException(ErrorReport.usage(
                            file + " is not an EncryptionConfiguration",
                            "pass the file that the API server's --encryption-provider-config names")
                    .asException());
        }
        return of(document);
    }

    /** Collects the keys of every configuration among a node's files, without writing them to a disk. */
    public static EncryptionConfig in(FileArchive files) {
        EncryptionConfig all = none();
        for (FileArchive.Entry file : files.entries().values()) {
            try {
                if (file.content().toStringUtf8().contains("EncryptionConfig")) {
                    all = all.and(of(NodeRoot.parseYaml(file.content().toByteArray(), "")));
                }
            } catch (IOException _) {
                // It only mentions the kind, as a script or an editor's swap file may.
            }
        }
        return all;
    }

    /** Returns the path of a configuration among a node's files. */
    public static Optional<String> fileIn(FileArchive files) {
        return files.entries().keySet().stream()
                .filter(name -> !in(new FileArchive(files.entries().subMap(name, name + "\0")))
                        .secrets
                        .isEmpty())
                .findFirst();
    }

    /** Returns a configuration without keys. */
    public static EncryptionConfig none() {
        return new EncryptionConfig();
    }

    /** Returns the keys of both. If a name has several secrets, each is tried. */
    public EncryptionConfig and(EncryptionConfig other) {
        var both = new EncryptionConfig();
        for (EncryptionConfig one : List.of(this, other)) {
            both.resources.addAll(one.resources);
            one.secrets.forEach((key, values) ->
                    both.secrets.computeIfAbsent(key, _ -> new HashSet<>()).addAll(values));
        }
        return both;
    }

    private static EncryptionConfig of(JsonNode document) {
        var config = new EncryptionConfig();
        for (JsonNode group : document.path("resources")) {
            group.path("resources").forEach(resource -> config.resources.add(resource.asText()));
            group.path("providers").forEach(provider -> provider.forEachEntry(config::add));
        }
        return config;
    }

    private void add(String provider, JsonNode settings) {
        for (JsonNode key : settings.has("name") ? List.of(settings) : settings.path("keys")) {
            secrets.computeIfAbsent(provider + ":" + key.path("name").asText(), _ -> new HashSet<>())
                    .add(key.path("secret").asText().strip());
        }
    }

    /** Returns the key that a stored value names, or empty if it is not encrypted. */
    public static Optional<String> keyOf(ByteString value) {
        return header(value).map(header -> header.group(1) + ":" + header.group(2));
    }

    private static Optional<Matcher> header(ByteString value) {
        String start =
                value.substring(0, Math.min(value.size(), MAX_HEADER_BYTES)).toString(StandardCharsets.ISO_8859_1);
        return Optional.of(HEADER.matcher(start)).filter(Matcher::lookingAt);
    }

    /** Returns the prefixes of etcd's keys whose values may be encrypted. */
    List<String> prefixes(String root) {
        // These are stored under other names, and a group may be stored with its name or without.
        if (resources.stream().anyMatch(name -> name.matches(".*[*.].*|nodes|endpoints|replicationcontrollers"))) {
            return List.of("/");
        }
        return Stream.concat(Stream.of("secrets"), resources.stream())
                .distinct()
                .map(name -> root + "/" + name + "/")
                .toList();
    }

    public boolean has(String key) {
        return secrets.containsKey(key);
    }

    /** Returns whether {@link #decrypt} supports the key's provider. */
    public static boolean isDecryptable(String key) {
        return key.startsWith("aescbc:") || key.startsWith("aesgcm:") || key.startsWith("secretbox:");
    }

    /** Returns the stored object, or empty if no key here decrypts it. A value that is not encrypted is returned as it is. */
    public Optional<ByteString> decrypt(byte[] etcdKey, ByteString value) {
        Optional<Matcher> header = header(value);
        if (header.isEmpty()) {
            return Optional.of(value);
        }
        byte[] data = value.substring(header.get().end()).toByteArray();
        return keyOf(value).filter(EncryptionConfig::isDecryptable).stream()
                .flatMap(key -> secretsOf(key).stream())
                .flatMap(secret -> decrypt(header.get().group(1), secret, etcdKey, data).stream())
                // CBC has no tag, so a wrong key can give valid padding.
                .filter(StoredObjects::isObject)
                .findFirst();
    }

    private Set<String> secretsOf(String key) {
        return secrets.getOrDefault(key, Set.of());
    }

    @SuppressWarnings("InsecureCryptoUsage") // Kubernetes defines the modes.
    private static Optional<ByteString> decrypt(String provider, String secret, byte[] etcdKey, byte[] data) {
        try {
            byte[] bytes = Base64.getDecoder().decode(secret);
            if (provider.equals("secretbox")) {
                SecretBox box = SecretBox.fromCombined(
                        Arrays.copyOf(data, SECRETBOX_NONCE_BYTES),
                        Arrays.copyOfRange(data, SECRETBOX_NONCE_BYTES, data.length));
                return Optional.of(ByteString.copyFrom(box.decrypt(SecretBox.key(bytes))));
            }
            var key = new SecretKeySpec(bytes, "AES");
            boolean cbc = provider.equals("aescbc");
            int start = cbc ? CBC_IV_BYTES : GCM_NONCE_BYTES;
            Cipher cipher = Cipher.getInstance(cbc ? "AES/CBC/PKCS5Padding" : "AES/GCM/NoPadding");
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    key,
                    cbc ? new IvParameterSpec(data, 0, start) : new GCMParameterSpec(GCM_TAG_BITS, data, 0, start));
            if (!cbc) {
                cipher.updateAAD(etcdKey);
            }
            return Optional.of(ByteString.copyFrom(cipher.doFinal(data, start, data.length - start)));
        } catch (GeneralSecurityException | IllegalArgumentException | IndexOutOfBoundsException _) {
            return Optional.empty();
        }
    }
}
