package dev.rekindle.controller.restore.run;

import dev.rekindle.api.Reason;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.controller.restore.source.IssuedTicket;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Recorded;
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

/** The Secret {@code NAME-ticket} that tells the pods of a restore what to read: one object's short-lived URL, and what is known of it. */
final class TicketSecret {
    /** Until when its URL is good. */
    static final String GOOD_UNTIL = "rekindle.dev/ticket-good-until";

    private static final String ISSUED = "rekindle.dev/ticket-issued";

    /** Credentials that are about to end give ever shorter tickets. */
    private static final Duration SHORTEST_USE = Duration.ofSeconds(10);

    /** What is asked for. Temporary credentials grant less. */
    static final Duration LIFE = Duration.ofHours(1);

    private final KubernetesClient client;
    private final Clock clock;

    TicketSecret(KubernetesClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
    }

    /** The name of a restore's. */
    static String nameOf(EtcdRestore restore) {
        return restore.getMetadata().getName() + "-ticket";
    }

    /** Writes it where it is missing, and anew where less than half of its life is left. */
    void ensure(EtcdRestore restore, TicketValues values) throws ProblemException {
        Optional<Secret> found = Optional.ofNullable(resource(restore).get());
        if (found.isPresent() && !Owned.isOf(restore, found.get())) {
            throw new ProblemException(
                    Reason.BAD_REQUEST,
                    "Secret " + nameOf(restore) + " is there and is not this restore's; delete it, or create an"
                            + " EtcdRestore of another name");
        }
        Instant now = clock.instant();
        if (found.filter(ticket -> isFresh(time(ticket, ISSUED), time(ticket, GOOD_UNTIL), now))
                .isPresent()) {
            return;
        }
        IssuedTicket ticket = values.ticket(restore, LIFE);
        Secret wanted = new SecretBuilder()
                .withMetadata(Owned.by(restore, nameOf(restore)))
                .editMetadata()
                .addToAnnotations(ISSUED, now.truncatedTo(ChronoUnit.SECONDS).toString())
                .addToAnnotations(
                        GOOD_UNTIL,
                        now.plus(ticket.life()).truncatedTo(ChronoUnit.SECONDS).toString())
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

    /** Whether more than half of its life is left. No store takes a URL that was signed by a clock that was ahead. */
    static boolean isFresh(Instant issued, Instant goodUntil, Instant now) {
        Duration half = Duration.between(issued, goodUntil).dividedBy(2);
        Duration use = half.compareTo(SHORTEST_USE) < 0 ? SHORTEST_USE : half;
        return now.isBefore(goodUntil) && new Recorded(issued).left(use, now).isPositive();
    }

    /** Removes it, if it is this restore's. */
    void remove(EtcdRestore restore) {
        Secret found = resource(restore).get();
        if (found != null && Owned.isOf(restore, found)) {
            resource(restore)
                    .lockResourceVersion(found.getMetadata().getResourceVersion())
                    .delete();
        }
    }

    private Resource<Secret> resource(EtcdRestore restore) {
        return client.secrets()
                .inNamespace(restore.getMetadata().getNamespace())
                .withName(nameOf(restore));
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
}
