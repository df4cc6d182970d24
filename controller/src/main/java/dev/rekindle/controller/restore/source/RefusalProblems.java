package dev.rekindle.controller.restore.source;

import dev.rekindle.api.Reason;
import dev.rekindle.common.names.MetadataKeys;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.StatusText;
import dev.rekindle.repository.select.Candidate;
import dev.rekindle.repository.select.RefusalException;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Turns a refusal of the selector into a reason, and into advice for the author of a restore or drill. */
public final class RefusalProblems {
    private static final String ACCEPT = MetadataKeys.ACCEPT_LABEL + "=true";

    private RefusalProblems() {}

    /** Explains a refusal among the objects of a destination. */
    public static ProblemException of(RefusalException refusal, String destination) {
        return of(refusal, backup -> byObject(destination, backup.source().name()));
    }

    static ProblemException of(RefusalException refusal, Function<Candidate, String> selectBackup) {
        return of(
                refusal,
                selectBackup,
                "kubectl rekindle backup ETCD --accept, or an EtcdBackup with the label " + ACCEPT);
    }

    /** Explains a refusal. {@code selectBackup} says how to select a full backup, and {@code accept} how to end the doubt. */
    static ProblemException of(RefusalException refusal, Function<Candidate, String> selectBackup, String accept) {
        Reason reason = switch (refusal.kind()) {
            case NOT_FOUND -> Reason.OBJECT_NOT_FOUND;
            case NO_MANIFEST -> Reason.MANIFEST_NOT_FOUND;
            case BAD_SIGNATURE -> Reason.SIGNATURE_INVALID;
            case INCOMPLETE -> Reason.OBJECT_CHANGED;
            case NO_BACKUP -> Reason.BACKUP_NOT_FOUND;
            case ONLY_SUSPECTS -> Reason.DIGEST_MISMATCH;
            case TWO_ETCDS -> Reason.FOREIGN_CLUSTER;
            case WENT_BACK, UNDONE, NOT_RECORDED, AFTER_THE_END, SEVERAL_TIMELINES -> Reason.BAD_REQUEST;
            case DAMAGED -> Reason.SNAPSHOT_CORRUPT;
        };
        String choices = refusal.candidates().stream()
                .map(one -> ". For " + one.describe() + ", use "
                        + one.range()
                                .map(range -> byRevision(one.revision(), range.timeline()))
                                .orElseGet(() -> selectBackup.apply(one)))
                .collect(Collectors.joining());
        String advice = switch (refusal.kind()) {
            case TWO_ETCDS, WENT_BACK -> ". If the newest state is intended, say so once: " + accept;
            case ONLY_SUSPECTS -> "; no good backup is left, so take one, or restore a copy";
            case NO_BACKUP -> SourceLookup.OTHER_NAMESPACE_HINT;
            default -> choices.isEmpty() ? "; restore a full backup with source.latest" : "";
        };
        return new ProblemException(reason, StatusText.truncate(refusal.getMessage() + choices + advice), refusal);
    }

    static String byRevision(long revision, String timeline) {
        return "source.pointInTime with revision " + revision + " and timeline " + timeline + " (--at-revision "
                + revision + " --timeline " + timeline + ")";
    }

    static String byObject(String destination, String key) {
        return "source: {object: {destination: {name: " + destination + "}, key: " + key + "}}";
    }

    static String byName(String backup) {
        return "source: {backup: {name: " + backup + "}} (kubectl rekindle restore " + backup + " --into ETCD)";
    }

    static String accept(ObjectMeta backup) {
        return "kubectl label etcdbackups.rekindle.dev " + backup.getName() + " -n " + backup.getNamespace() + " "
                + ACCEPT;
    }
}
