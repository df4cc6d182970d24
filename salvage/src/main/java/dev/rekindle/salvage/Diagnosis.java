package dev.rekindle.salvage;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.salvage.apply.Applier;
import dev.rekindle.salvage.apply.Membership;
import dev.rekindle.salvage.base.Base;
import dev.rekindle.salvage.base.MemberDatabase;
import dev.rekindle.salvage.wal.RaftLog;
import dev.rekindle.salvage.wal.Wal;
import dev.rekindle.snapshot.AlarmType;
import dev.rekindle.snapshot.EtcdMinor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What is wrong with one member's directory.
 *
 * @param version of the cluster, if the files tell it
 * @param voters 0 if the files do not tell
 */
public record Diagnosis(MemberDirectory member, List<Finding> findings, Optional<EtcdMinor> version, int voters) {
    /** From this version on, etcd starts without its {@code .snap} files. */
    private static final EtcdMinor WITHOUT_SNAP_FILES = new EtcdMinor(3, 7);

    /**
     * Checks the whole db, and takes the rest from a salvage of this member alone.
     *
     * @param installed the etcd that is to run on it, if known
     */
    public static Diagnosis of(Salvage salvage, Optional<EtcdMinor> installed) throws IOException {
        MemberDirectory member = salvage.survivors().members().getFirst();
        Optional<Applier> state = salvage.state();
        Optional<Base> valid = member.database().valid();
        Optional<EtcdMinor> version = state.map(Applier::version);
        if (version.isEmpty() && valid.isPresent()) {
            version = valid.get().file().clusterVersion().flatMap(EtcdMinor::parse);
        }
        Membership members = members(salvage);
        var findings = new ArrayList<Finding>();
        var diagnosis =
                new Diagnosis(member, findings, version, members.voters().size());
        diagnosis.checkDatabase(salvage);
        diagnosis.checkWal();
        diagnosis.checkRaftSnapshot(installed.or(diagnosis::version));
        if (version.filter(found -> found.compareTo(installed.orElse(Applier.NEWEST)) > 0)
                .isPresent()) {
            diagnosis.add(
                    Finding.Kind.NEWER_ETCD,
                    "the data is of etcd " + version.orElseThrow() + ", which "
                            + installed
                                    .map(old -> "etcd " + old + " does not start")
                                    .orElse("this Rekindle does not know")
                            + (installed.isPresent() ? "; run etcd " + version.orElseThrow() + " on it" : ""));
        }
        if (member.wal()
                .metadata()
                .filter(ids -> members.isRemoved(ids.memberId()))
                .isPresent()) {
            diagnosis.add(
                    Finding.Kind.MEMBER_REMOVED,
                    "this member was removed from its cluster, so etcd stops; it can only join again as a new member, with an empty directory");
        }
        if (state.filter(end -> end.has(AlarmType.CORRUPT)).isPresent()) {
            diagnosis.add(
                    Finding.Kind.CORRUPT_ALARM,
                    "the alarm CORRUPT is active: etcd has found that its members differ, and refuses all writes");
        }
        if (state.filter(end -> end.has(AlarmType.NOSPACE)).isPresent()) {
            diagnosis.add(
                    Finding.Kind.NO_SPACE,
                    "the alarm NOSPACE is active: etcd starts, but refuses writes until its db is smaller and the alarm is disarmed");
        }
        return diagnosis;
    }

    /** A removed member seldom learns that its removal was committed, so every entry counts. */
    private static Membership members(Salvage salvage) throws IOException {
        RaftLog log = salvage.survivors().log();
        Membership members = Membership.ofVoters(List.of());
        long index = 0;
        if (salvage.state().isPresent()) {
            members = salvage.state().get().members();
            index = salvage.outcome().orElseThrow().index();
        } else {
            for (Wal.Snapshot snapshot :
                    salvage.survivors().members().getFirst().wal().snapshots()) {
                if (!snapshot.voters().isEmpty()) {
                    members = Membership.ofVoters(snapshot.voters());
                    index = snapshot.index();
                }
            }
        }
        members.advance(log, index, log.last());
        return members;
    }

    private void checkDatabase(Salvage salvage) throws IOException {
        MemberDatabase database = member.database();
        Optional<String> damage = database.damage();
        if (!database.exists()) {
            add(
                    Finding.Kind.DATABASE_MISSING,
                    database.path() + " is missing; etcd may blame a missing snapshot file for that");
        } else if (damage.isPresent()) {
            add(Finding.Kind.DATABASE_DAMAGED, database.path() + " is damaged: " + damage.get());
        } else if (salvage.difference().isPresent()) {
            add(Finding.Kind.DATABASE_DIFFERS, salvage.difference().get() + "; etcd would serve those");
        } else if (database.hasDamagedMeta()) {
            add(
                    Finding.Kind.META_PAGE_DAMAGED,
                    "one meta page of the db is damaged; etcd uses the other, and takes the rest from the WAL");
        }
    }

    private void checkWal() {
        Wal wal = member.wal();
        List<Wal.Damage> damages = wal.damages();
        if (wal.fileCount() == 0) {
            add(
                    Finding.Kind.WAL_MISSING,
                    "there is no WAL in " + member.walDir() + "; if etcd runs with --wal-dir, pass that here too");
        } else if (!damages.isEmpty()) {
            add(
                    Finding.Kind.WAL_DAMAGED,
                    "the WAL is damaged in " + damages.getFirst()
                            + (damages.size() > 1 ? ", and in " + (damages.size() - 1) + " more places" : "")
                            + "; a start of etcd may erase what follows");
        } else if (Math.max(member.databaseIndex(), wal.commit()) > wal.last()) {
            add(
                    Finding.Kind.WAL_BEHIND,
                    "the WAL ends at entry " + wal.last() + ", but etcd has applied entry "
                            + Math.max(member.databaseIndex(), wal.commit())
                            + "; it would ignore new writes up to there");
        } else if (wal.isTorn()) {
            add(Finding.Kind.WAL_TAIL_TORN, "the last record of the WAL was not written whole; etcd drops it");
        }
    }

    /** etcd starts at its newest raft snapshot. It needs a db that has reached it, and the WAL from there on. */
    private void checkRaftSnapshot(Optional<EtcdMinor> running) throws IOException {
        Wal wal = member.wal();
        boolean needsFile =
                running.filter(each -> each.compareTo(WITHOUT_SNAP_FILES) >= 0).isEmpty();
        long newest = 0;
        long start = 0;
        for (Wal.Snapshot snapshot : wal.snapshots()) {
            if (snapshot.index() <= wal.commit()) {
                newest = snapshot.index();
                start = !needsFile || member.hasSnapFile(snapshot) ? newest : start;
            }
        }
        long needed = start;
        if (wal.damages().isEmpty() && wal.fileCount() > 0 && !wal.continuesFrom(start)) {
            add(
                    start < newest ? Finding.Kind.SNAP_FILE_MISSING : Finding.Kind.WAL_DAMAGED,
                    start < newest
                            ? "the .snap file of entry " + newest
                                    + " is missing or damaged, and the WAL does not go back far enough without it"
                            : "the WAL lacks the file with etcd's last raft snapshot");
        } else if (member.database().valid().isPresent()
                && member.databases().stream()
                        .flatMap(each -> each.unchecked().stream())
                        .allMatch(each -> each.index() < needed)) {
            add(
                    Finding.Kind.DATABASE_BEHIND,
                    "the db ends at entry " + member.databaseIndex() + ", before the raft snapshot of entry " + start
                            + "; etcd blames a missing snapshot file for that");
        } else if (start < newest && wal.damages().isEmpty()) {
            add(
                    Finding.Kind.SNAP_FILES_UNNEEDED,
                    "the .snap file of entry " + newest + " is missing or damaged; etcd reads more of the WAL instead");
        }
    }

    private void add(Finding.Kind kind, String message) {
        findings.add(new Finding(kind, message));
    }

    /** Returns the finding to act on first, or empty if etcd works with this directory. */
    public Optional<Finding> worst() {
        return findings.stream()
                .filter(finding -> finding.kind().exitCode() != ExitCode.DONE)
                .min(Comparator.comparing(Finding::kind));
    }
}
