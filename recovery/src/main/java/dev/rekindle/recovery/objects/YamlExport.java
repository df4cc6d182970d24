package dev.rekindle.recovery.objects;

import static dev.rekindle.recovery.objects.KubeObject.annotation;
import static dev.rekindle.recovery.objects.ObjectName.CLAIMS;
import static dev.rekindle.recovery.objects.ObjectName.CONFIG_MAPS;
import static dev.rekindle.recovery.objects.ObjectName.SECRETS;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.rekindle.common.files.LocalFiles;
import dev.rekindle.recovery.Difference;
import dev.rekindle.recovery.Difference.State;
import dev.rekindle.recovery.Outcome;
import dev.rekindle.recovery.Outcome.Result;
import dev.rekindle.recovery.RecoveryTarget;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Writes the chosen objects to a directory, one file each, without what the cluster assigns. It changes nothing in the cluster. */
public final class YamlExport implements RecoveryTarget<ObjectFinding> {
    private static final String STAND_IN = "rekindle-dry-run";

    private final ObjectSelection selection;
    private final LiveObjects live;
    private final Path directory;
    private final String spareNamespace;

    /** Prepares the export. Dry runs use the spare namespace if the object's own refuses them or is gone. */
    public YamlExport(ObjectSelection selection, Path directory, String spareNamespace) {
        this.selection = selection;
        this.live = selection.live;
        this.directory = directory;
        this.spareNamespace = spareNamespace;
    }

    @Override
    public List<Difference<ObjectFinding>> compare() {
        return LiveObjects.inParallel(selection.names(), name -> {
            var finding = new ObjectFinding(name);
            try {
                KubeObject stored = selection.backup.read(name);
                Optional<String> leftOut = selection.whyLeftOut(stored);
                if (leftOut.isPresent()) {
                    finding.exclude(State.LEFT_OUT, leftOut.get());
                } else if (Files.exists(file(name))) {
                    finding.state =
                            Arrays.equals(Files.readAllBytes(file(name)), yaml(stored)) ? State.EQUAL : State.CHANGED;
                } else if (selection.backup.isSecret(name)) {
                    finding.notes.add("its file is not encrypted; keep it out of Git");
                }
            } catch (RefusedException | IOException e) {
                finding.exclude(State.BLOCKED, explain(name, e));
            }
            return new Difference<>(
                    finding,
                    name.resource(),
                    selection.request.target(name).toString(),
                    finding.state,
                    List.of(),
                    finding.notes);
        });
    }

    @Override
    public void write(List<Difference<ObjectFinding>> chosen, BiConsumer<Difference<ObjectFinding>, Outcome> outcomes)
            throws IOException {
        Files.createDirectories(directory);
        for (Difference<ObjectFinding> one : chosen) {
            ObjectName name = one.subject().source;
            Path partial = LocalFiles.createTempFile(directory, ".recover-", ".part");
            try {
                Files.write(partial, yaml(selection.backup.read(name)));
                Files.createDirectories(file(name).resolveSibling(""));
                if (one.state() == State.CHANGED) {
                    Files.move(partial, file(name), StandardCopyOption.ATOMIC_MOVE);
                } else {
                    Files.move(partial, file(name));
                }
                outcomes.accept(one, Outcome.of(Result.EXPORTED));
            } catch (RefusedException | IOException e) {
                outcomes.accept(one, Outcome.failed(explain(name, e)));
            } finally {
                Files.deleteIfExists(partial);
            }
        }
    }

    private String explain(ObjectName name, Exception failure) {
        return failure instanceof IOException io
                ? ErrorReports.ofFile(file(name).toString(), io).message()
                : String.valueOf(failure.getMessage());
    }

    /** The folder of cluster-scoped objects sorts first, so {@code kubectl apply -R} starts with the Namespace. */
    private Path file(ObjectName source) {
        ObjectName name = selection.request.target(source);
        return directory.resolve(
                name.namespace().isEmpty() ? "_cluster" : fileName(directory, name.namespace()),
                fileName(directory, name.resource()),
                fileName(directory, name.name()) + ".yaml");
    }

    /** Windows takes names such as {@code aux} and {@code nul.yaml} for devices, so their first letter is escaped too. */
    static String fileName(Path directory, String name) {
        String escaped = LiveObjects.escape(name);
        return LocalFiles.isWindows(directory.getFileSystem())
                        && escaped.matches("(?i)(con|prn|aux|nul|com\\d|lpt\\d)(\\..*)?")
                ? "%%%02X%s".formatted((int) escaped.charAt(0), escaped.substring(1))
                : escaped;
    }

    private byte[] yaml(KubeObject stored) throws RefusedException, IOException {
        boolean hasStatus = live.types().get(stored.resource()).hasStatus();
        KubeObject draft = selection.draft(stored);
        draft.remove(ObjectEdits.OWNERS);
        draft.remove(annotation(ObjectEdits.LAST_APPLIED));
        KubeObject json = toJson(draft);
        json.take("/metadata", draft);
        ObjectEdits.nodePorts(draft)
                .forEach(port ->
                        json.set(port, draft.at(port).asInt() == 0 ? KubeObject.JSON.missingNode() : draft.at(port)));
        KubeObject object = ObjectEdits.authored(json, hasStatus);
        if (stored.is(CLAIMS)
                && !selection.request.isMoving()
                && stored.at(annotation("pv.kubernetes.io/bound-by-controller")).isMissingNode()) {
            object.take(ObjectEdits.VOLUME, stored);
        }
        return ManifestYaml.of(object.tree()).getBytes(UTF_8);
    }

    /** Only the API server knows all field names, and it answers a dry run in JSON. */
    private KubeObject toJson(KubeObject draft) throws RefusedException, IOException {
        boolean allNamed = (draft.is(SECRETS) || draft.is(CONFIG_MAPS))
                && draft.tree()
                        .propertyStream()
                        .noneMatch(field -> field.getKey().startsWith(ProtobufTree.UNNAMED));
        if (!draft.protobuf() || allNamed) {
            return KubeObject.decode(
                    draft.resource(), ByteString.copyFrom(KubeObject.JSON.writeValueAsBytes(draft.tree())));
        }
        String namespace = draft.name().namespace();
        try {
            // Replacing a volume would keep its living claim and policy.
            return draft.is(ObjectName.VOLUMES) || live.get(draft).isEmpty()
                    ? live.create(draft, true)
                    : live.edit(draft, true, current -> ObjectEdits.forReplacement(draft, current));
        } catch (RefusedException _) {
            try {
                return createStandIn(draft, namespace);
            } catch (RefusedException e) {
                if (namespace.isEmpty()) {
                    throw e;
                }
            }
        }
        try {
            return createStandIn(draft, spareNamespace);
        } catch (RefusedException e) {
            throw new RefusedException("the dry run that converts it to YAML fails, also in namespace " + spareNamespace
                    + " (see --dry-run-namespace): " + e.getMessage());
        }
    }

    private KubeObject createStandIn(KubeObject draft, String namespace) throws RefusedException {
        KubeObject standIn = draft.copy();
        ObjectEdits.rename(standIn, new ObjectName(draft.resource(), namespace, STAND_IN));
        return live.create(standIn, true);
    }
}
