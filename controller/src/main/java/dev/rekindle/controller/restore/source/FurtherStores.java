package dev.rekindle.controller.restore.source;

import dev.rekindle.api.Reason;
import dev.rekindle.api.backup.BackupPhase;
import dev.rekindle.api.backup.CopyReport;
import dev.rekindle.api.backup.EtcdBackup;
import dev.rekindle.controller.status.ProblemException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Where a backup that is complete lies beside the store that it was written to. */
record FurtherStores(EtcdBackup backup) {

    /** Returns the copy of a completed backup in a destination. */
    Wanted copy(String destination) throws ProblemException {
        Optional<CopyReport> found = backup.getStatus().copies().stream()
                .filter(copy -> copy.destination().equals(destination))
                .findFirst();
        if (found.isPresent() && found.get().object() != null) {
            return Wanted.of(found.get().object(), Optional.empty());
        }
        if (found.filter(copy -> copy.phase() != BackupPhase.FAILED).isPresent()) {
            throw new ProblemException(
                    Reason.RUNNING, name() + " has not been copied to " + destination + " yet; waiting for the copy");
        }
        throw new ProblemException(
                Reason.BACKUP_NOT_FOUND,
                name() + " has no copy in " + destination
                        + hint().map(hint -> "; " + hint).orElse(" or anywhere else; remove source.backup.from"));
    }

    /** Returns advice on restoring from a copy; empty if the backup has none. */
    Optional<String> hint() {
        List<String> whole = backup.getStatus().copies().stream()
                .filter(copy -> copy.object() != null)
                .map(CopyReport::destination)
                .toList();
        return whole.isEmpty()
                ? Optional.empty()
                : Optional.of("a verified copy of " + name() + " is in "
                        + whole.stream().collect(Collectors.joining(" and in "))
                        + ": cancel this EtcdRestore if it is waiting, and create another with source: {backup: {name: "
                        + backup.getMetadata().getName() + ", from: " + whole.getFirst() + "}}");
    }

    private String name() {
        return "EtcdBackup/" + backup.getMetadata().getName();
    }
}
