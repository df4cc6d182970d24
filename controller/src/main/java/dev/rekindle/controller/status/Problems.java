package dev.rekindle.controller.status;

import dev.rekindle.api.Reason;
import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.etcd.EtcdException;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.objectstore.net.ForbiddenAddressException;
import dev.rekindle.repository.BackupException;
import dev.rekindle.repository.copy.CopyException;
import dev.rekindle.repository.encoding.EncodingException;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.manifest.ManifestException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Maps exceptions to reasons. Hides messages that are not written for users, since they may quote anything. */
public final class Problems {
    private static final int MAX_CAUSES = 20;

    private Problems() {}

    /**
     * Converts an exception to a problem.
     *
     * @param absent the reason for a store's "not found": {@code BucketNotFound} for writes, {@code ObjectNotFound} for
     *     reads
     */
    public static ProblemException of(Exception failure, Reason absent) {
        return switch (failure) {
            case ProblemException problem -> problem;
            case ObjectStoreException e -> new ProblemException(reason(e, absent), messageOf(e) + field(e), e);
            case EtcdException e
            when e.survivor().isPresent() ->
                new ProblemException(
                        Reason.NO_LEADER,
                        messageOf(e)
                                + "; bring members back, or back up a remaining member with an EtcdBackup that names its pod in spec.survivor",
                        e);
            case EtcdException e
            when hasCause(e, ForbiddenAddressException.class) ->
                new ProblemException(
                        Reason.ADDRESS_REFUSED,
                        messageOf(e) + "; name an etcd of this cluster in source.statefulSet or source.etcdCluster",
                        e);
            case EtcdException e -> new ProblemException(reason(e.kind()), messageOf(e), e);
            case BackupException e -> new ProblemException(reason(e.reason()), messageOf(e), e);
            case SnapshotCorruptException e -> new ProblemException(Reason.SNAPSHOT_CORRUPT, messageOf(e), e);
            case EncodingException e -> new ProblemException(reason(e.reason()), messageOf(e), e);
            case LogException e -> new ProblemException(reason(e.reason()), messageOf(e), e);
            case CopyException e -> new ProblemException(reason(e.reason()), messageOf(e), e);
            case ManifestException e -> new ProblemException(Reason.SIGNATURE_INVALID, messageOf(e), e);
            case IOException e -> new ProblemException(Reason.DISK_FAILED, "the disk failed: " + messageOf(e), e);
            case KubernetesClientException e ->
                NamespacePermissions.missing(e)
                        .orElseGet(() -> new ProblemException(Reason.INTERNAL, kubernetes(e), e));
            default ->
                new ProblemException(
                        Reason.INTERNAL,
                        "internal error (" + failure.getClass().getSimpleName()
                                + "); report it with the controller's log",
                        failure);
        };
    }

    private static Reason reason(ObjectStoreException failure, Reason absent) {
        if (hasCause(failure, ForbiddenAddressException.class)) {
            return Reason.ADDRESS_REFUSED;
        }
        return switch (failure.kind()) {
            case ALREADY_EXISTS -> Reason.KEY_TAKEN;
            case NOT_FOUND -> absent;
            case CHANGED, INVALID_RANGE -> Reason.OBJECT_CHANGED;
            case DENIED -> Reason.STORE_DENIED;
            case NO_SPACE -> Reason.STORE_FULL;
            case UNAVAILABLE, OUTCOME_UNKNOWN -> Reason.STORE_UNAVAILABLE;
            case UNSUPPORTED -> Reason.STORE_UNSUITABLE;
            case INTERRUPTED -> Reason.INTERRUPTED;
        };
    }

    /**
     * Names the field that allows a private address. No field allows other refused addresses ({@code AddressPolicy}).
     */
    private static String field(ObjectStoreException failure) {
        return hasCause(failure, ForbiddenAddressException.class)
                        && String.valueOf(failure.getMessage()).contains("private network")
                ? ", with privateNetworks: Allowed in the destination"
                : "";
    }

    private static Reason reason(EtcdException.Kind kind) {
        return switch (kind) {
            case UNREACHABLE, TIMEOUT, BUSY, UNEXPECTED -> Reason.SOURCE_UNREACHABLE;
            case TLS -> Reason.SOURCE_TLS_FAILED;
            case UNAUTHENTICATED, DENIED -> Reason.SOURCE_NOT_PERMITTED;
            case NO_LEADER -> Reason.NO_LEADER;
            case LEARNER, COMPACTED, FUTURE_REVISION, NO_SPACE -> Reason.NO_READY_MEMBER;
            case CORRUPT -> Reason.SOURCE_CORRUPT;
            case STALLED -> Reason.STREAM_STALLED;
            case TRUNCATED -> Reason.STREAM_TRUNCATED;
            case CANCELLED -> Reason.INTERRUPTED;
            case NOT_FOUND -> Reason.INTERNAL;
        };
    }

    private static Reason reason(BackupException.Reason reason) {
        return switch (reason) {
            case NO_MEMBER, STALE -> Reason.NO_READY_MEMBER;
            case SOURCE_INCONSISTENT -> Reason.SNAPSHOT_CORRUPT;
            case MEMBERS_DIFFER -> Reason.SOURCE_HASH_MISMATCH;
            case CORRUPT_ALARM -> Reason.SOURCE_CORRUPT;
            case STORE_DIFFERS -> Reason.CHECKSUM_MISMATCH;
            case CANCELLED -> Reason.INTERRUPTED;
        };
    }

    private static Reason reason(LogException.Reason reason) {
        return switch (reason) {
            case NOT_RESTORABLE, AMBIGUOUS, LATER_FORMAT -> Reason.BAD_REQUEST;
            case DAMAGED, MISMATCH -> Reason.SNAPSHOT_CORRUPT;
        };
    }

    private static Reason reason(CopyException.Reason reason) {
        return switch (reason) {
            case SOURCE_INCOMPLETE -> Reason.OBJECT_NOT_FOUND;
            case SOURCE_DIFFERS -> Reason.OBJECT_CHANGED;
            case RENAMED -> Reason.BAD_REQUEST;
            case SIGNATURE -> Reason.SIGNATURE_INVALID;
        };
    }

    private static Reason reason(EncodingException.Reason reason) {
        return switch (reason) {
            case KEY_MISSING, NOT_A_RECIPIENT, BAD_KEY_FILE -> Reason.ENCRYPTION_KEY_UNAVAILABLE;
            case KEY_DAMAGED, MEANING_DIFFERS, OBJECT_DAMAGED -> Reason.DECRYPTION_FAILED;
        };
    }

    /** Omits the response body, which may quote the request. */
    private static String kubernetes(KubernetesClientException failure) {
        return ApiUnreachable.is(failure)
                ? "the Kubernetes API is unreachable; check the API server"
                : "the Kubernetes API answered " + failure.getCode()
                        + Optional.ofNullable(failure.getStatus())
                                .map(status -> " (" + status.getReason() + ")")
                                .orElse("")
                        + (failure.getCode() == HttpURLConnection.HTTP_FORBIDDEN
                                ? "; the controller needs the permissions of this release: repeat the install, or in a clone apply config/default again"
                                : "");
    }

    private static boolean hasCause(Throwable failure, Class<? extends Throwable> type) {
        Throwable cause = failure;
        for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
            if (type.isInstance(cause)) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }

    private static String messageOf(Exception failure) {
        return StatusText.truncate(String.valueOf(failure.getMessage()));
    }

    /** Detects requests that got no response from the API server. */
    public static final class ApiUnreachable {
        private ApiUnreachable() {}

        /** Returns whether the connection failed or timed out. fabric8 reports that with the code -1. */
        public static boolean is(KubernetesClientException failure) {
            return failure.getCode() <= 0;
        }
    }

    /** Distinguishes a namespace that has not granted Rekindle access from an installation that lacks permissions. */
    public static final class NamespacePermissions {
        /** The API groups that {@code config/namespace} covers. The installation grants all other permissions. */
        private static final Set<String> GROUPS = Set.of("", "apps", "operator.etcd.io");

        /** The API server's message for a missing permission (kubernetes, {@code responsewriters.ForbiddenStatusError}). */
        private static final Pattern DENIED = Pattern.compile(
                "User \"(?<user>[^\"]*)\" cannot \\S+ resource \"[^\"]*\" in API group \"(?<group>[^\"]*)\" in the namespace \"(?<namespace>[^\"]+)\"");

        /** The message of {@code config/policy/access.yaml} when it rejects a schedule's EtcdBackup. */
        private static final Pattern REFUSED = Pattern.compile(
                "'backup-access\\.rekindle\\.dev'.* needs the verb .* in namespace (?<namespace>[-a-z0-9]+)");

        private NamespacePermissions() {}

        /** Returns a problem with the command to run, if the failure means that a namespace has not granted access. */
        public static Optional<ProblemException> missing(KubernetesClientException failure) {
            return failure.getCode() == HttpURLConnection.HTTP_FORBIDDEN
                    ? namespace(ApiRejection.message(failure))
                            .map(name -> new ProblemException(Reason.NAMESPACE_NOT_ENABLED, message(name), failure))
                    : Optional.empty();
        }

        private static String message(String namespace) {
            return "Rekindle has no rights in namespace " + namespace + "; run: kubectl rekindle enable " + namespace
                    + "; or in a clone, run: kubectl apply -n " + namespace + " -k config/namespace";
        }

        private static Optional<String> namespace(String response) {
            Matcher refused = REFUSED.matcher(response);
            if (refused.find()) {
                return Optional.of(refused.group("namespace"));
            }
            Matcher denied = DENIED.matcher(response);
            return denied.find() && GROUPS.contains(denied.group("group")) && !isInstalledIn(denied)
                    ? Optional.of(denied.group("namespace"))
                    : Optional.empty();
        }

        /** The installation itself grants access to the controller's own namespace. */
        private static boolean isInstalledIn(Matcher denied) {
            return denied.group("user").startsWith("system:serviceaccount:" + denied.group("namespace") + ":");
        }
    }

    /** Classifies responses in which the API server rejects an object. */
    public static final class ApiRejection {
        private static final int UNPROCESSABLE = 422;
        private static final Set<Integer> PERMANENT_CODES =
                Set.of(HttpURLConnection.HTTP_BAD_REQUEST, HttpURLConnection.HTTP_ENTITY_TOO_LARGE, UNPROCESSABLE);

        private ApiRejection() {}

        /** Returns whether the object is invalid, so a retry would fail again. */
        public static boolean isPermanent(KubernetesClientException failure) {
            return PERMANENT_CODES.contains(failure.getCode());
        }

        /** Returns whether a user must change the object or the controller's permissions. */
        public static boolean needsUserAction(KubernetesClientException failure) {
            return isPermanent(failure) || failure.getCode() == HttpURLConnection.HTTP_FORBIDDEN;
        }

        /** Returns the API server's message, which may quote the request. */
        public static String message(KubernetesClientException failure) {
            return failure.getStatus() == null
                    ? "HTTP " + failure.getCode()
                    : String.valueOf(failure.getStatus().getMessage());
        }
    }
}
