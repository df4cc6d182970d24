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

/** Makes EtcdBackups for what was found. Two at once, or one after another that was killed, make what one would. */
final class Backups {
    /** What is created has its status a moment later, unless its controller was ended in between. */
    private static final Duration ABANDONED = Duration.ofMinutes(1);

    private final KubernetesClient client;
    private final InstantSource clock;

    Backups(KubernetesClient client, InstantSource clock) {
        this.client = client;
        this.clock = clock;
    }

    /** What became of one. */
    sealed interface Made {
        /** It was created. */
        record Created() implements Made {}

        /** It was there before. */
        record There() implements Made {}

        /** It cannot be. */
        record Refused(String why) implements Made {}
    }

    /** Makes sure that there is an EtcdBackup for this object, and that it says what was found. Fails only where the API server does not answer. */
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
                    return new Made.Refused("the API server refuses an EtcdBackup for it: " + Refusal.said(e));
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

    /** Whether the API server answers about this one object, or its namespace, rather than of itself. */
    private static boolean isOfThisOne(KubernetesClientException failure) {
        return Refusal.isForAPerson(failure) || failure.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
    }

    /** Whether nobody will say any more what it is: its store may be lost, or looked through no longer. */
    private boolean isAbandoned(EtcdBackup mark) {
        return Instant.parse(mark.getMetadata().getCreationTimestamp())
                .isBefore(clock.instant().minus(ABANDONED));
    }

    /** Removes exactly what was read. Where somebody has changed it meanwhile, it stays for the next run. */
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

    /** Writes what was found, where nothing is said yet. A mark that cannot say it is taken away again. */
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
                return new Made.Refused("the API server does not take what was found of it: " + Refusal.said(e));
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
