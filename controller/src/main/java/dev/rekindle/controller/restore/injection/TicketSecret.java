package dev.rekindle.controller.restore.injection;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.source.IssuedTicket;
import dev.rekindle.controller.restore.source.SourceRequest;
import dev.rekindle.controller.restore.state.MemberPodState;
import dev.rekindle.controller.restore.state.RestoreContext;
import dev.rekindle.controller.restore.state.RestoreContext.RestoreOwnership;
import dev.rekindle.controller.restore.state.RestoreStep.StepResult;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.RecordedTime;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/** Manages the Secret {@code NAME-ticket}, which gives a restore's pods the snapshot's short-lived URL and metadata. */
public final class TicketSecret {
    /** The annotation with the URL's expiry time. */
    static final String EXPIRES = "rekindle.dev/ticket-good-until";

    private static final String ISSUED = "rekindle.dev/ticket-issued";

    /** Limits renewals, because credentials that are about to expire give ever shorter tickets. */
    private static final Duration MIN_RENEWAL_INTERVAL = Duration.ofSeconds(10);

    /** The requested lifetime. Temporary credentials may grant less. */
    static final Duration LIFETIME = Duration.ofHours(1);

    private final KubernetesClient client;
    private final TicketProvider issuer;
    private final Clock clock;

    public TicketSecret(KubernetesClient client, TicketProvider issuer, Clock clock) {
        this.client = client;
        this.issuer = issuer;
        this.clock = clock;
    }

    public static String nameOf(EtcdRestore restore) {
        return nameOf(restore.getMetadata().getName());
    }

    public static String nameOf(String request) {
        return request + "-ticket";
    }

    /** Keeps a valid ticket in place for as long as a pod may still need it. */
    public StepResult issueTicket(RestoreContext context) throws ProblemException {
        if (!context.podStates().stream().allMatch(MemberPodState::isDone)) {
            ensure(
                    client,
                    SourceRequest.of(context.restore()),
                    clock.instant(),
                    life -> issuer.ticket(context.restore(), life));
        }
        return new StepResult.Done();
    }

    /** Creates the Secret, or renews it if less than half of its lifetime is left. */
    public static void ensure(KubernetesClient client, SourceRequest request, Instant now, Issuer issuer)
            throws ProblemException {
        HasMetadata owner = request.owner();
        Optional<Secret> found = Optional.ofNullable(resource(client, request).get());
        if (found.isPresent() && !RestoreOwnership.owns(owner, found.get())) {
            throw new ProblemException(
                    Reason.BAD_REQUEST,
                    "Secret " + nameOf(request.name())
                            + " exists and does not belong to this restore; delete it, or create an"
                            + " EtcdRestore with another name");
        }
        if (found.filter(ticket -> isFresh(time(ticket, ISSUED), time(ticket, EXPIRES), now))
                .isPresent()) {
            return;
        }
        IssuedTicket ticket = issuer.issue(LIFETIME);
        Secret wanted = new SecretBuilder()
                .withMetadata(RestoreOwnership.metadata(owner, nameOf(request.name())))
                .editMetadata()
                .addToAnnotations(ISSUED, now.truncatedTo(ChronoUnit.SECONDS).toString())
                .addToAnnotations(
                        EXPIRES,
                        now.plus(ticket.lifetime())
                                .truncatedTo(ChronoUnit.SECONDS)
                                .toString())
                .endMetadata()
                .withStringData(ticket.files())
                .build();
        if (found.isPresent()) {
            wanted.getMetadata().setResourceVersion(found.get().getMetadata().getResourceVersion());
            client.resource(wanted).update();
        } else {
            client.resource(wanted).create();
        }
    }

    /**
     * Returns whether more than half of the lifetime is left. A ticket from the future is stale, because stores reject
     * its URL.
     */
    static boolean isFresh(Instant issued, Instant expires, Instant now) {
        Duration half = Duration.between(issued, expires).dividedBy(2);
        Duration use = half.compareTo(MIN_RENEWAL_INTERVAL) < 0 ? MIN_RENEWAL_INTERVAL : half;
        return now.isBefore(expires)
                && new RecordedTime(issued).remaining(use, now).isPositive();
    }

    /** Deletes the Secret if this restore owns it. */
    public void remove(EtcdRestore restore) {
        remove(client, SourceRequest.of(restore));
    }

    /** Deletes the Secret if it has the request's owner. */
    public static void remove(KubernetesClient client, SourceRequest request) {
        Secret found = resource(client, request).get();
        if (found != null && RestoreOwnership.owns(request.owner(), found)) {
            resource(client, request)
                    .lockResourceVersion(found.getMetadata().getResourceVersion())
                    .delete();
        }
    }

    private static Resource<Secret> resource(KubernetesClient client, SourceRequest request) {
        return client.secrets().inNamespace(request.namespace()).withName(nameOf(request.name()));
    }

    private static Instant time(Secret secret, String annotation) {
        String text = Optional.ofNullable(secret.getMetadata().getAnnotations())
                .orElse(Map.of())
                .getOrDefault(annotation, "");
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            return Instant.EPOCH;
        }
    }

    /** Issues the ticket of one request. */
    @FunctionalInterface
    public interface Issuer {
        IssuedTicket issue(Duration life) throws ProblemException;
    }

    /** Issues the tickets of restores. */
    @FunctionalInterface
    public interface TicketProvider {
        /** Issues a ticket whose URL should be valid for {@code life}. */
        IssuedTicket ticket(EtcdRestore restore, Duration life) throws ProblemException;
    }
}
