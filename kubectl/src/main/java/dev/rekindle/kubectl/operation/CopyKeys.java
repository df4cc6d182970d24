package dev.rekindle.kubectl.operation;

import dev.rekindle.api.destination.ControlPlaneCopies;
import dev.rekindle.api.destination.EtcdBackupDestination;
import dev.rekindle.common.keys.KeyFileWriter;
import dev.rekindle.common.keys.KeyPairText;
import dev.rekindle.common.keys.RecoveryFile;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.kubectl.cluster.Cluster;
import dev.rekindle.kubectl.failure.PluginException;
import dev.rekindle.kubectl.view.Resource;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Gives a destination the keys for the control plane's copies. The recovery files are written first, and all else
 * follows from them. So no copy is encrypted for a key that nobody has, and a second run completes an interrupted one.
 */
public record CopyKeys(Resource destination, Path file) {
    private static final String OFFER = "/spec/controlPlane";
    private static final String ANOTHER_NAME = "repeat the command with a new name for --recovery-file";

    /** Checks the destinations, and returns the one that the file is for. It changes nothing. */
    public static Optional<CopyKeys> plan(Cluster cluster, List<String> copies, Optional<Path> file) {
        List<Resource> destinations =
                copies.stream().map(name -> destination(cluster, name)).toList();
        List<Resource> keyless =
                destinations.stream().filter(one -> !one.has(OFFER)).toList();
        if (keyless.size() > 1) {
            throw PluginException.usage(
                    "several of these destinations have no keys for the control plane, and a recovery file is for one",
                    "add them to --copy-to one at a time, each with its own --recovery-file");
        }
        if (!keyless.isEmpty()) {
            var keys = new CopyKeys(
                    keyless.getFirst(),
                    file.orElseThrow(
                            () -> PluginException.usage(
                                    "destination " + keyless.getFirst().name()
                                            + " has no keys for the control plane yet",
                                    "repeat the command with --recovery-file FILE, which generates them and writes that file")));
            keys.checkUnfinished();
            return Optional.of(keys);
        }
        return file.map(path -> match(destinations, path));
    }

    private static Resource destination(Cluster cluster, String name) {
        var found =
                new Resource(cluster.get(Cluster.API + "/etcdbackupdestinations/" + ResourceNames.requireValid(name)));
        if (!found.has("/spec")) {
            throw PluginException.notFound("there is no destination '" + name + "'", "kubectl rekindle destinations");
        }
        CopyLocation _ = CopyLocation.of(found);
        return found;
    }

    private static CopyKeys match(List<Resource> destinations, Path file) {
        if (destinations.isEmpty()) {
            throw PluginException.usage(
                    "--recovery-file is for copies, and the schedule has none",
                    "repeat the command with --copy-to DESTINATION");
        }
        String names = destinations.stream().map(Resource::name).collect(Collectors.joining(", "));
        String next = "name the recovery file that has those keys, or leave out --recovery-file";
        RecoveryFile recovery = read(file)
                .orElseThrow(() -> PluginException.usage(
                        file + " does not exist and cannot be written: destination " + names
                                + " already has keys, and the private ones are not in the cluster",
                        next));
        return destinations.stream()
                .filter(one -> opens(recovery, one))
                .map(one -> new CopyKeys(one, file))
                .findFirst()
                .orElseThrow(() -> PluginException.usage(
                        file + " does not fit destination " + names + ", which has other keys or another location",
                        next));
    }

    private static boolean opens(RecoveryFile recovery, Resource destination) {
        return CopyLocation.of(destination).isDirectoryOf(recovery.location())
                && destination
                        .each(OFFER + "/recipients")
                        .flatMap(key -> KeyPairText.recipientsOf(key.text("")).stream())
                        .anyMatch(recipients(recovery)::contains)
                // Any of the trusted keys may be the one that signs.
                && destination
                        .each(OFFER + "/trustedKeys")
                        .allMatch(key -> recovery.verifyKeys().stream()
                                .map(String::strip)
                                .anyMatch(key.text("").strip()::equals));
    }

    /** Accepts only the files that an earlier run has left for this destination. */
    private void checkUnfinished() {
        Optional<RecoveryFile> first = read(file);
        if (first.filter(found -> !isOwn(found)).isPresent()) {
            throw PluginException.usage(
                    file + " does not fit destination " + destination.name() + ": this command did not write it for "
                            + location().url(),
                    ANOTHER_NAME);
        }
        if (read(secondFile())
                .filter(second -> first.isEmpty()
                        || !isOwn(second)
                        || !second.signKey().equals(first.get().signKey())
                        || recipients(second).equals(recipients(first.get())))
                .isPresent()) {
            throw PluginException.usage(secondFile() + " exists, and is not the second key of " + file, ANOTHER_NAME);
        }
    }

    private boolean isOwn(RecoveryFile recovery) {
        return recovery.location().equals(location().url())
                && recovery.signKey().isPresent()
                && recipients(recovery).size() == 1;
    }

    public CopyLocation location() {
        return CopyLocation.of(destination);
    }

    /** Returns whether the destination has no keys yet. */
    public boolean isNew() {
        return !destination.has(OFFER);
    }

    /** Returns the recovery file of the second recipient. */
    public Path secondFile() {
        return file.resolveSibling(file.getFileName() + ".escrow");
    }

    /** Creates what is missing: the files, the Secret, and last the destination's keys. It reports each step. */
    public void apply(NamespaceClient nodes, Consumer<String> report) {
        RecoveryFile first = read(file).orElseGet(() -> {
            KeyPairText signing = KeyPairText.forSigning();
            return generate(file, List.of(signing.publicKey()), Optional.of(signing.privateKey()), report);
        });
        if (!isNew()) {
            boolean isTrusted = destination
                    .each(OFFER + "/trustedKeys")
                    .anyMatch(key -> key.text("").equals(first.verifyKeys().getFirst()));
            first.signKey()
                    .filter(_ -> isTrusted)
                    .ifPresent(key -> createSecret(nodes, destination.text(OFFER + "/signingSecretName"), key));
            report.accept(file + " has the keys of destination " + destination.name()
                    + (first.location().equals(location().url())
                            ? ""
                            : ". Check its location, because the destination's is "
                                    + location().url()));
            return;
        }
        RecoveryFile second =
                read(secondFile()).orElseGet(() -> generate(secondFile(), first.verifyKeys(), first.signKey(), report));
        // The name follows from the key, so a Secret of an abandoned run is neither used nor replaced.
        String secret = "%s-signing-%08x"
                .formatted(
                        ResourceNames.stem(destination.name()),
                        first.verifyKeys().getFirst().hashCode());
        createSecret(nodes, secret, first.signKey().orElseThrow());
        offer(
                nodes.client(),
                new ControlPlaneCopies(
                        List.of(recipients(first).getFirst(), recipients(second).getFirst()),
                        secret,
                        first.verifyKeys()));
        report.accept("destination " + destination.name()
                + " now takes the control plane's copies, signed with the Secret " + secret);
    }

    private RecoveryFile generate(
            Path path, List<String> verifyKeys, Optional<String> signKey, Consumer<String> report) {
        var recovery = new RecoveryFile(
                location().url(), List.of(KeyPairText.forEncryption().privateKey()), verifyKeys, signKey);
        try {
            KeyFileWriter.create(path, recovery.toText(String.valueOf(path.getFileName())), "rw-------");
        } catch (IOException e) {
            throw inaccessible("write", path, e);
        }
        report.accept(path + " written, with a new key");
        return recovery;
    }

    private static void createSecret(NamespaceClient nodes, String name, String signKey) {
        var secret = new Secret();
        secret.setMetadata(ResourceNames.metadata(nodes.name(), name));
        secret.setStringData(Map.of("privateKey", signKey));
        try {
            nodes.client().resource(secret).create();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    /** Fails if the destination was edited since it was read, so that it never replaces someone else's keys. */
    private void offer(KubernetesClient client, ControlPlaneCopies keys) {
        var live = client.resources(EtcdBackupDestination.class).withName(destination.name());
        long generation = destination.number("/metadata/generation");
        try {
            live.patch(
                    PatchContext.of(PatchType.JSON),
                    client.getKubernetesSerialization()
                            .asJson(List.of(
                                    Map.of("op", "test", "path", "/metadata/generation", "value", generation),
                                    Map.of("op", "add", "path", OFFER, "value", keys))));
        } catch (KubernetesClientException e) {
            if (live.require().getMetadata().getGeneration() == generation) {
                throw e;
            }
            throw new PluginException(
                    ExitCode.TARGET,
                    "Conflict",
                    "destination " + destination.name() + " was changed in the meantime",
                    "repeat the command, which checks whether " + file + " fits it");
        }
    }

    private static List<String> recipients(RecoveryFile recovery) {
        return recovery.decryptKeys().stream()
                .flatMap(key -> KeyPairText.recipientsOf(key).stream())
                .toList();
    }

    private static Optional<RecoveryFile> read(Path path) {
        try {
            return Optional.of(RecoveryFile.read(path));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw inaccessible("read", path, e);
        } catch (RecoveryFile.UnusableException e) {
            throw PluginException.usage(
                    e.getMessage() + "; it is never overwritten", "repeat the command with another --recovery-file");
        }
    }

    private static PluginException inaccessible(String verb, Path path, IOException failure) {
        String cause = switch (failure) {
            case NoSuchFileException _ -> "its directory does not exist";
            case AccessDeniedException _ -> "permission denied";
            case FileAlreadyExistsException _ -> "it exists";
            default -> String.valueOf(failure.getMessage());
        };
        return PluginException.usage(
                "cannot " + verb + " " + path + ": " + cause + "; the cluster was not changed",
                "repeat the command with another --recovery-file");
    }
}
