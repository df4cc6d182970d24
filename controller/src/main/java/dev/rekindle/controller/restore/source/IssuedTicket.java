package dev.rekindle.controller.restore.source;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.SnapshotReport;
import dev.rekindle.api.restore.EtcdRestore;
import dev.rekindle.api.restore.RestoreSource;
import dev.rekindle.backup.manifest.Manifest;
import dev.rekindle.controller.destination.DestinationExposure;
import dev.rekindle.controller.destination.Destinations;
import dev.rekindle.controller.destination.OpenDestination;
import dev.rekindle.controller.restore.source.ChosenSnapshot.EtcdState;
import dev.rekindle.controller.restore.source.ChosenSnapshot.SnapshotOrigin;
import dev.rekindle.controller.restore.source.ChosenSnapshot.SnapshotReports;
import dev.rekindle.controller.restore.source.ForeignSnapshotReader.ForeignSnapshot;
import dev.rekindle.controller.restore.source.RevisionHistory.LostRevisions;
import dev.rekindle.controller.restore.source.SnapshotInspector.ChosenManifest;
import dev.rekindle.controller.restore.source.TicketIssuer.PinnedSnapshot;
import dev.rekindle.controller.status.ProblemException;
import dev.rekindle.controller.status.Problems;
import dev.rekindle.snapshot.AuthUser;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

    /**
     * A ticket for the pods of a restore.
     *
     * @param files contents by file name; they contain secrets
     * @param lifetime how long the store accepts it from now, which may be less than requested
     */
    public record IssuedTicket(SortedMap<String, String> files, Duration lifetime) {
        /** Returns a copy with additional files. */
        public IssuedTicket with(Map<String, String> more) {
            var all = new TreeMap<>(files);
            all.putAll(more);
            return new IssuedTicket(all, lifetime);
        }

        @Override
        public String toString() {
            return "IssuedTicket" + files.keySet() + " for " + lifetime;
        }
    }
