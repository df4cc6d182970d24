package dev.rekindle.cli.store;

import dev.rekindle.cli.store.BackupVerdict.Validity;
import dev.rekindle.objectstore.ObjectStoreException;
import dev.rekindle.repository.BackupKeys;
import dev.rekindle.repository.catalogue.Catalogue;
import dev.rekindle.repository.encoding.EncodingException;
import dev.rekindle.repository.log.ChangeLog;
import dev.rekindle.repository.log.LogCheck;
import dev.rekindle.repository.log.LogException;
import dev.rekindle.repository.log.LogIndex;
import dev.rekindle.repository.log.LogLayout;
import dev.rekindle.repository.log.RestoreWindow;
import dev.rekindle.repository.log.SegmentRun;
import java.io.IOException;
import java.util.List;

/** Verifies a change log. A gap in the recording is reported, but is not damage unless nothing can be restored. */
final class LogVerdict {
    private LogVerdict() {}

    /** @param deep whether to read every segment, and not only the names and a few headers */
    static BackupVerdict of(ChangeLog log, Catalogue catalogue, boolean deep) throws IOException {
        String key = BackupKeys.logOf(log.directory()).value();
        try {
            var index = new LogIndex(LogLayout.outline(log).listAll(), catalogue.entries());
            RestoreWindow window = index.window();
            String detail = window.segments() + " segments, "
                    + window.last()
                            .map(range -> "restorable until " + range.to())
                            .orElse("nothing restorable") + ", gaps: "
                    + window.gaps().size();
            boolean useless = window.ranges().isEmpty() && window.segments() > 0;
            if (!deep && !useless && looksComplete(index)) {
                return new BackupVerdict(key, Validity.VALID, detail + "; no hole in their numbers; not read");
            }
            LogCheck check = LogCheck.of(log);
            if (!check.problems().isEmpty()) {
                int more = check.problems().size() - 1;
                return new BackupVerdict(
                        key,
                        Validity.INVALID,
                        check.problems().getFirst() + (more > 0 ? " (and " + more + " more)" : ""));
            }
            if (useless) {
                boolean unknown = catalogue.entries().stream()
                        .anyMatch(entry -> entry.checkFailure().isPresent()
                                && entry.directory().equals(log.directory().value()));
                return new BackupVerdict(
                        key,
                        unknown ? Validity.UNREADABLE : Validity.INVALID,
                        detail
                                + window.gaps().stream()
                                        .findFirst()
                                        .map(gap -> "; " + gap.cause())
                                        .orElse(""));
            }
            return deep && check.notDecoded() > 0
                    ? new BackupVerdict(key, Validity.NO_DECRYPTION_KEY, detail + "; chain verified, but not decrypted")
                    : new BackupVerdict(key, Validity.VALID, detail + "; chain and every byte verified");
        } catch (EncodingException e) {
            return BackupVerdict.undecodable(key, e);
        } catch (LogException | ObjectStoreException e) {
            return BackupVerdict.unreadable(key, e);
        }
    }

    private static boolean looksComplete(LogIndex index) throws IOException {
        List<SegmentRun> runs = index.runs();
        return runs.stream()
                        .map(SegmentRun::segments)
                        .toList()
                        .equals(index.layout().spans())
                && runs.stream().skip(1).allMatch(run -> run.first().id().sequence() == 1);
    }
}
