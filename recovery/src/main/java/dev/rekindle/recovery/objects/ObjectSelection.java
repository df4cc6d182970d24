package dev.rekindle.recovery.objects;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.node.controlplane.EncryptionConfig;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The objects of a backup that a request chooses, and the cluster that they are meant for. */
public final class ObjectSelection {
    final ObjectRequest request;
    final LiveObjects live;
    final BackupObjects backup;

    private final Set<ObjectName> named = new TreeSet<>();
    private final Set<String> namedTypes = new HashSet<>();

    /** Reads the cluster's resources and the snapshot's keys. Fails if the backup lacks something that is named. */
    public ObjectSelection(ObjectRequest request, SnapshotFile file, EncryptionConfig keys, ApiTransport api)
            throws IOException, CommandFailedException {
        this.request = request;
        this.live = new LiveObjects(api);
        List<String> unknown = resolve(request.names());
        this.backup = new BackupObjects(file, keys, live.types(), request.etcdPrefix(), this::isChosen);
        if (!unknown.isEmpty()) {
            // The backup's CRDs are known now.
            unknown = resolve(unknown);
            if (!unknown.isEmpty()) {
                throw ErrorReport.usage(
                                "neither the cluster nor the backup has the type of '" + unknown.getFirst() + "'",
                                "for a whole namespace, pass only -n; otherwise write TYPE or TYPE/NAME, with a type of: kubectl api-resources")
                        .asException();
            }
            backup.load(this::isChosen);
        }
        List<String> absent = named.stream()
                .filter(name -> !backup.has(name))
                .map(ObjectName::toString)
                .toList();
        if (!absent.isEmpty() || names().isEmpty()) {
            String what = backup.has(namespace())
                    ? String.join(", ", absent.isEmpty() ? request.names() : absent) + " (namespace "
                            + request.namespace() + ")"
                    : "namespace " + request.namespace();
            throw new ErrorReport(
                            ExitCode.USAGE,
                            "NotFound",
                            "the backup has no " + what,
                            "",
                            "",
                            "check the name and -n, or choose a time before the deletion with --at")
                    .asException();
        }
    }

    /** Notes what the words name, and returns those of unknown types. */
    private List<String> resolve(List<String> words) {
        var unknown = new ArrayList<String>();
        for (String word : words) {
            String[] parts = word.split("/", 2);
            // Both groups of events are one resource in etcd.
            ResourceTypes.Type type =
                    live.types().called(parts[0].replace(".events.k8s.io", "")).orElse(null);
            if (type == null) {
                unknown.add(word);
            } else if (parts.length == 1) {
                namedTypes.add(type.resource());
            } else {
                named.add(new ObjectName(type.resource(), type.namespaced() ? request.namespace() : "", parts[1]));
            }
        }
        return unknown;
    }

    private boolean isChosen(ObjectName name) {
        boolean inNamespace = name.namespace().equals(request.namespace());
        if (isWholeNamespace()) {
            // Events can outnumber all other objects.
            return (inNamespace && !name.is("events")) || name.equals(namespace());
        }
        return named.contains(name)
                || (namedTypes.contains(name.resource())
                        && (inNamespace || name.namespace().isEmpty()));
    }

    boolean isWholeNamespace() {
        return request.names().isEmpty();
    }

    ObjectName namespace() {
        return ObjectName.global(ObjectName.NAMESPACES, request.namespace());
    }

    List<ObjectName> names() {
        return backup.names().filter(this::isChosen).toList();
    }

    /** Returns the served types of which all objects are chosen. */
    List<ResourceTypes.Type> wholeTypes() {
        return live.types()
                .all()
                .filter(ResourceTypes.Type::served)
                .filter(type -> isWholeNamespace()
                        ? type.namespaced() && !ObjectRules.isTransient(type.resource())
                        : namedTypes.contains(type.resource()))
                .toList();
    }

    /** Returns why a chosen object is left out. One that is named never is: it is refused if its copy would do harm. */
    Optional<String> whyLeftOut(KubeObject object) throws RefusedException {
        Optional<String> harm = request.isMoving() ? ObjectRules.whyNotCopied(object) : Optional.empty();
        if (harm.isPresent()) {
            if (named.contains(object.name())) {
                throw new RefusedException(harm.get());
            }
            return harm;
        }
        if (named.contains(object.name())) {
            return Optional.empty();
        }
        return ObjectRules.isTransient(object.resource()) && !namedTypes.contains(object.resource())
                ? Optional.of("it describes a past moment; name it to bring it back")
                : ObjectRules.whyLeftOut(object);
    }

    /** Returns the object as it is to be created, but for its owners and its volume. */
    KubeObject draft(KubeObject stored) throws RefusedException {
        KubeObject draft = ObjectEdits.forCreation(
                stored, live.types().get(stored.resource()).hasStatus());
        if (request.isMoving()) {
            ObjectEdits.move(draft, request.target(stored.name()));
        }
        return draft;
    }

    /** Returns what to know about the run as a whole. */
    public List<String> warnings() {
        var warnings = new ArrayList<String>();
        var system = ObjectName.global(ObjectName.NAMESPACES, "kube-system");
        try {
            if (backup.has(system)
                    && !live.metadata(system)
                            .map(KubeObject::uid)
                            .equals(Optional.of(backup.read(system).uid()))) {
                warnings.add("the backup is of another cluster than this context");
            }
        } catch (RefusedException _) {
            // A tenant may not read that namespace.
        }
        if (backup.find(namespace()).filter(KubeObject::isTerminating).isPresent()) {
            warnings.add("namespace " + request.namespace()
                    + " was already being deleted, so the backup may lack objects; choose an earlier time with --at");
        }
        named.stream()
                .filter(name -> name.is(ObjectName.NAMESPACES))
                .forEach(name -> warnings.add(name + " is only the Namespace object; for its contents, pass -n "
                        + name.name() + " and no names"));
        if (request.isMoving()) {
            warnings.add("the copies run beside the originals, with the same credentials, host names and schedules");
        }
        return warnings;
    }
}
