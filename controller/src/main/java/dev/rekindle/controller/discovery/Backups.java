package dev.rekindle.controller.discovery;

import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.backup.catalogue.CatalogueEntry;
import dev.rekindle.controller.backup.Discovered;
import dev.rekindle.controller.backup.DiscoveredStory;
import dev.rekindle.controller.status.Refusal;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** Creates EtcdBackups for discovered objects. Idempotent, even with concurrent or killed controllers. */
final class Backups {
    /** The status follows the creation within moments, unless the controller died in between. */
    private static final Duration ABANDONED = Duration.ofMinutes(1);

    private final KubernetesClient client;
    private final InstantSource clock;

    Backups(KubernetesClient client, InstantSource clock) {
        this.client = client;
        this.clock = clock;
    }

    sealed interface Made {
        record Created() implements Made {}

        record There() implements Made {}

        record Refused(String why) implements Made {}
    }

    /** Ensures that the object has an EtcdBackup with a status. Throws only if the API server is unavailable. */
    Made make(Recreation wanted, CatalogueEntry entry) {
        for (String name : wanted.names()) {
            Optional<EtcdBackup> found = live(wanted, name).filter(wanted::isMadeAs);
            if (found.filter(wanted::isOfAnother).filter(this::isAbandoned).isPresent()) {
                remove(found.get());
            } else if (found.isPresent()) {
                return settled(wanted, found.get(), entry, new Made.There());
            }
        }
        for (String name : wanted.names()) {
            try {
                EtcdBackup created = client.resource(wanted.resource(name)).create();
                return settled(wanted, created, entry, new Made.Created());
            } catch (KubernetesClientException e) {
                if (isOfThisOne(e)) {
                    return new Made.Refused("the API server rejected its EtcdBackup: " + Refusal.said(e));
                }
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw e;
                }
                Optional<EtcdBackup> faster = live(wanted, name).filter(wanted::isMadeAs);
                if (faster.isPresent()) {
                    return settled(wanted, faster.get(), entry, new Made.There());
                }
            }
        }
        return new Made.Refused(
                "the names " + String.join(" and ", wanted.names()) + " are taken by other EtcdBackups");
    }

    /** Returns whether the error concerns this object or its namespace rather than the API server. */
    private static boolean isOfThisOne(KubernetesClientException failure) {
        return Refusal.isForAPerson(failure) || failure.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
    }

    /** Returns whether the status is overdue. The other store may be lost, or its discovery disabled. */
    private boolean isAbandoned(EtcdBackup mark) {
        return Instant.parse(mark.getMetadata().getCreationTimestamp())
                .isBefore(clock.instant().minus(ABANDONED));
    }

    /** Deletes the EtcdBackup unless it has changed since it was read; the next run then handles it. */
    void remove(EtcdBackup read) {
        try {
            client.resource(read)
                    .lockResourceVersion(read.getMetadata().getResourceVersion())
                    .delete();
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND && e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    /** Writes the initial status if it is missing. Deletes the EtcdBackup if the status is rejected. */
    private Made settled(Recreation wanted, EtcdBackup made, CatalogueEntry entry, Made good) {
        if (!Discovered.awaitsStatus(made) || wanted.isOfAnother(made)) {
            return good;
        }
        try {
            client.resource(new DiscoveredStory(made, clock.instant())
                            .found(wanted.destination(), entry, wanted.warning()))
                    .updateStatus();
            return good;
        } catch (KubernetesClientException e) {
            if (isOfThisOne(e)) {
                remove(made);
                return new Made.Refused("the API server rejected the status of its EtcdBackup: " + Refusal.said(e));
            }
            Optional<EtcdBackup> now = live(wanted, made.getMetadata().getName());
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT
                    || now.filter(Discovered::awaitsStatus).isPresent()) {
                throw e;
            }
            return good;
        }
    }

    private Optional<EtcdBackup> live(Recreation wanted, String name) {
        return Optional.ofNullable(client.resources(EtcdBackup.class)
                .inNamespace(wanted.namespace())
                .withName(name)
                .get());
    }
}
