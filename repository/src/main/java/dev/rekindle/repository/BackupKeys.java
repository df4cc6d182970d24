package dev.rekindle.repository;

import dev.rekindle.objectstore.ObjectKey;
import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.repository.encoding.ObjectEncoding;
import dev.rekindle.repository.manifest.Manifest;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The keys of a backup's snapshot, manifest and optional signature. This type alone defines the naming scheme. */
public record BackupKeys(ObjectKey object, ObjectKey manifest) {

    private static final String SNAPSHOT = ".db";

    /** The encoding suffixes, longest first. */
    private static final List<String> ENCODINGS = List.of(".gz.enc", ".enc", ".gz", "");

    private static final String MANIFEST = ".manifest.json";
    private static final String FILES = ".files.tar.gz";
    private static final String SIGNATURE = MANIFEST + ".sig";

    /** The form of a time in a key. */
    public static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /** The name prefix of a drill's temporary backup directory. */
    private static final String DRILL = "rekindle-drill-";

    /** No etcd can have this name, and older releases take what is in it for foreign objects. */
    private static final String LOG = "change_log/";

    /** Older releases take reports, history records and marks for foreign objects too. */
    private static final String REPORTS = "drill_reports/";

    private static final String HISTORY = "etcd_history/";

    private static final String SUSPECT = ".suspect";

    private static final String BEFORE_RESTORE = "/before_restore/";

    /** RFC 1123 subdomains, like Kubernetes names. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?");

    private static final Pattern STAMPED = Pattern.compile("-([0-9]{8}T[0-9]{6}Z)(?:\\.|$)");

    /**
     * Returns {@code <prefix>/<namespace>/<cluster>/<backup>-<yyyyMMddTHHmmssZ>.db} and {@code .manifest.json}. Throws
     * {@link IllegalArgumentException} for a name that is invalid in Kubernetes.
     */
    public static BackupKeys of(ObjectPrefix prefix, String namespace, String cluster, String backup, Instant time) {
        requireName("namespace", namespace);
        requireName("cluster", cluster);
        requireName("backup", backup);
        String base = namespace + "/" + cluster + "/" + backup + "-" + STAMP.format(time);
        return new BackupKeys(prefix.key(base + SNAPSHOT), prefix.key(base + MANIFEST));
    }

    /**
     * Returns {@code <namespace>/before_restore/<backup>/<backup>-<yyyyMMddTHHmmssZ>.db}, for the data that a restore replaces. Every release
     * leaves it alone: no etcd can have that name, discovery reads no key of that depth, and retention keeps a directory's only backup.
     */
    public static BackupKeys beforeRestore(String namespace, String backup, Instant time) {
        requireName("namespace", namespace);
        requireName("backup", backup);
        return named(new ObjectPrefix(namespace + BEFORE_RESTORE + backup + "/"), backup, time);
    }

    /** Returns whether a key is one of {@link #beforeRestore}. */
    public static boolean isBeforeRestore(ObjectKey key) {
        return key.value().contains(BEFORE_RESTORE);
    }

    /** Returns {@code <prefix><backup>-<yyyyMMddTHHmmssZ>.db} and {@code .manifest.json}, for single-cluster stores. */
    public static BackupKeys named(ObjectPrefix prefix, String backup, Instant time) {
        requireName("backup", backup);
        String base = backup + "-" + STAMP.format(time);
        return new BackupKeys(prefix.key(base + SNAPSHOT), prefix.key(base + MANIFEST));
    }

    /**
     * Returns a drill's backup directory: {@code rekindle-drill-<yyyyMMddTHHmmssZ>-<id>/}.
     *
     * @param id distinguishes drills that start in the same second
     */
    public static ObjectPrefix drill(Instant time, String id) {
        return new ObjectPrefix(DRILL + STAMP.format(time) + "-" + id + "/");
    }

    /** Returns whether a key is in a drill's directory, which contains no user data. */
    public static boolean isOfADrill(ObjectKey key) {
        String directory = key.value().substring(0, key.value().lastIndexOf('/') + 1);
        return directory.startsWith(DRILL) || directory.contains("/" + DRILL);
    }

    /** Returns where the changes between the backups of a directory are stored. */
    public static ObjectPrefix logOf(ObjectPrefix directory) {
        return new ObjectPrefix(directory.value() + LOG);
    }

    /** Returns where a change log names the backups that it needs, so that retention does not have to read the log. */
    public static ObjectPrefix pinsOf(ObjectPrefix directory) {
        return new ObjectPrefix(logOf(directory).value() + "bases/");
    }

    /** Returns the key that exists while a change log needs this backup. */
    public static ObjectKey pinOf(ObjectKey object) {
        return pinsOf(directoryOf(object)).key(object.name() + ".pin");
    }

    /** Returns where the reports of drills of a backup's directory are stored. */
    public static ObjectPrefix reportsOf(ObjectKey object) {
        return new ObjectPrefix(directoryOf(object).value() + REPORTS);
    }

    /** Returns whether a key is a drill's report or its signature. */
    public static boolean isReport(ObjectKey key) {
        return ("/" + directoryOf(key).value()).endsWith("/" + REPORTS)
                && key.name().matches("[0-9]{8}T[0-9]{6}Z_.*\\.html(\\.sig)?");
    }

    /** Returns where the history records of a directory are stored. */
    public static ObjectPrefix historyOf(ObjectPrefix directory) {
        return new ObjectPrefix(directory.value() + HISTORY);
    }

    /** Returns the key of a history record. The digest of its bytes makes a repeated write harmless, and shows damage. */
    public static ObjectKey historyRecord(ObjectPrefix directory, Instant time, String sha256) {
        return historyOf(directory).key(STAMP.format(time) + recordSuffix(sha256));
    }

    /** Returns whether the key of a history record fits the digest of its bytes. */
    public static boolean namesDigest(ObjectKey record, String sha256) {
        return record.name().endsWith(recordSuffix(sha256));
    }

    private static String recordSuffix(String sha256) {
        return "_" + sha256.substring(0, 16) + ".record";
    }

    /** Returns whether a key is that of a history record. */
    public static boolean isHistoryRecord(ObjectKey key) {
        return key.name().endsWith(".record") && ("/" + directoryOf(key).value()).endsWith("/" + HISTORY);
    }

    /** Returns the key that exists if a backup's bytes were found to differ from its manifest. */
    public static ObjectKey suspectMarkOf(ObjectKey object) {
        return object.withSuffix(SUSPECT);
    }

    /** Returns the backup that a key marks as suspect, if any. */
    public static Optional<ObjectKey> markedBy(ObjectKey key) {
        return key.value().endsWith(SUSPECT) && key.name().matches(".*[^.].*" + Pattern.quote(SUSPECT))
                ? Optional.of(new ObjectKey(key.value().substring(0, key.value().length() - SUSPECT.length())))
                : Optional.empty();
    }

    /** Returns the directory of a key. */
    public static ObjectPrefix directoryOf(ObjectKey key) {
        return new ObjectPrefix(key.value().substring(0, key.value().lastIndexOf('/') + 1));
    }

    /** Returns the directory whose change log contains a key, if any. */
    public static Optional<ObjectPrefix> loggedDirectory(ObjectKey key) {
        int start = ("/" + key.value()).indexOf("/" + LOG);
        return start < 0
                ? Optional.empty()
                : Optional.of(new ObjectPrefix(key.value().substring(0, start)));
    }

    /** Returns an object's key with its default manifest key. */
    public static BackupKeys ofObject(ObjectKey object) {
        return new BackupKeys(object, manifestsOf(object).getFirst());
    }

    /** Adds the encoding suffix: {@code .db.gz}, {@code .db.enc} or {@code .db.gz.enc}. */
    public BackupKeys encoded(ObjectEncoding encoding) {
        return new BackupKeys(object.withSuffix(encoding.suffix()), manifest);
    }

    /** Returns an object's key with {@code <name>.manifest.json} as its manifest. */
    public static BackupKeys beside(ObjectKey object) {
        return new BackupKeys(object, object.withSuffix(MANIFEST));
    }

    /** Returns the key of the optional signature. */
    public ObjectKey signature() {
        return signatureOf(manifest);
    }

    /** Returns the key of a control plane's files. Older releases take it for a foreign object, and leave it alone. */
    public static ObjectKey filesOf(ObjectKey manifest, boolean encrypted) {
        String value = manifest.value();
        return new ObjectKey(
                value.substring(0, value.length() - MANIFEST.length()) + FILES + (encrypted ? ".enc" : ""));
    }

    /** Returns the key of the files that a manifest names, if any. */
    public static Optional<ObjectKey> filesOf(ObjectKey key, Manifest manifest) {
        return manifest.ofFiles().map(files -> filesOf(key, files.encoding().isPresent()));
    }

    /** Returns the signature key for a manifest key. */
    public static ObjectKey signatureOf(ObjectKey manifest) {
        return manifest.withSuffix(SIGNATURE.substring(MANIFEST.length()));
    }

    /** Returns whether a key has a manifest name. */
    public static boolean isManifest(ObjectKey key) {
        String name = key.name();
        if (!name.endsWith(MANIFEST)) {
            return false;
        }
        String base = name.substring(0, name.length() - MANIFEST.length());
        return !base.isEmpty() && !base.equals(".") && !base.equals("..");
    }

    /** Returns whether a key has a signature name. */
    public static boolean isSignature(ObjectKey key) {
        return key.name().endsWith(SIGNATURE) && key.name().length() > SIGNATURE.length();
    }

    /** Returns the manifest key for a signature key. */
    public static ObjectKey manifestOf(ObjectKey signature) {
        String value = signature.value();
        return new ObjectKey(value.substring(0, value.length() - SIGNATURE.length() + MANIFEST.length()));
    }

    /**
     * Returns the possible object keys for a manifest key: its base name with or without {@code .db}, with each
     * encoding suffix.
     */
    public static List<ObjectKey> objectsOf(ObjectKey manifest) {
        String value = manifest.value();
        var base = new ObjectKey(value.substring(0, value.length() - MANIFEST.length()));
        var objects = new ArrayList<ObjectKey>();
        for (String encoding : ENCODINGS) {
            objects.add(base.withSuffix(encoding));
            objects.add(base.withSuffix(SNAPSHOT + encoding));
        }
        return List.copyOf(objects);
    }

    /** Returns the possible manifest keys for an object key, most likely first. */
    public static List<ObjectKey> manifestsOf(ObjectKey object) {
        String whole = object.value();
        String encoded = whole.substring(0, whole.length() - encoding(object).length());
        String base = isSnapshot(object) ? encoded.substring(0, encoded.length() - SNAPSHOT.length()) : encoded;
        return Stream.of(base, encoded, whole)
                .distinct()
                .map(name -> new ObjectKey(name + MANIFEST))
                .toList();
    }

    /** Returns whether a key ends in {@code .db} with an optional encoding suffix. */
    public static boolean isSnapshot(ObjectKey key) {
        String suffix = SNAPSHOT + encoding(key);
        return key.name().endsWith(suffix) && key.name().length() > suffix.length();
    }

    /** Returns the encoding suffix: {@code .gz}, {@code .enc}, {@code .gz.enc} or an empty string. */
    public static String encoding(ObjectKey key) {
        return ENCODINGS.stream().filter(key.name()::endsWith).findFirst().orElse("");
    }

    /** Returns the timestamp in a name such as {@code daily-20261121T101500Z.db}, if any. */
    public static Optional<Instant> stamp(ObjectKey key) {
        Matcher stamped = STAMPED.matcher(key.name());
        Optional<Instant> last = Optional.empty();
        while (stamped.find()) {
            try {
                last = Optional.of(STAMP.parse(stamped.group(1), Instant::from));
            } catch (DateTimeException e) {
                return Optional.empty();
            }
        }
        return last;
    }

    private static void requireName(String what, String value) {
        if (!NAME.matcher(value).matches()) {
            throw new IllegalArgumentException("the name of the " + what
                    + " may have lower-case letters, digits, '-' and '.' only, as in Kubernetes");
        }
    }
}
