package dev.rekindle.node;

import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.localize.failure.RestoreException;
import dev.rekindle.localize.source.FileSource;
import dev.rekindle.node.controlplane.DurableFiles;
import dev.rekindle.salvage.MemberDirectory.Activity;
import dev.rekindle.salvage.RolledForward;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.source.ScratchSpace;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import dev.rekindle.source.failure.ErrorReports;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Begins a restore from this node's own WAL. Nothing may stop before the user agrees, so the plan comes from files that etcd
 * may still write. If it has, the snapshot is built again once etcd is stopped.
 */
final class RollForwardRestore {
    private final Session session;
    private final NodeRequest request;
    private final Machine machine;
    private SnapshotRestore restore;
    private boolean isStopped;

    RollForwardRestore(SnapshotRestore restore) {
        this.restore = restore;
        this.session = restore.session();
        this.request = restore.request();
        this.machine = restore.machine();
    }

    /** Returns the journal of the replaced member, or empty after a dry run. */
    Optional<Journal> begin(Optional<Journal> interrupted)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        restore.refuseIfOthersServe(interrupted.isPresent());
        if (interrupted.isPresent()) {
            MemberReplacer.recover(machine.target());
        }
        Path scratch = restore.builtFile().resolveSibling("");
        new PosixDisk().deleteTree(scratch);
        try {
            var wanted = new RolledForward.Demand(
                    restore.backups().bases(new ScratchSpace(DurableFiles.privateDirectory(scratch), session.user())),
                    request.atRevision(),
                    request.allowUnconfirmed(),
                    restore.backups().rollForward(request.command(session.root()), request)
                            + request.atRevision().stream()
                                    .mapToObj(at -> " --at-revision " + at)
                                    .findAny()
                                    .orElse(""));
            OwnSalvage planned =
                    salvage(wanted, restore.cluster().self().hasQuorum() ? Activity.SERVING : Activity.IDLE);
            askMembers(planned, interrupted.isPresent());
            refuseIfOthersReachFurther(planned, wanted.command());
            JoinTicket ticket = ticket(Machine.newToken(), planned, restore.newMembers());
            Journal journal = machine.journal(
                    session.state(),
                    Journal.Role.FIRST,
                    request,
                    Optional.of(ticket),
                    Optional.empty(),
                    ticket.members(),
                    ticket.clusterId());
            boolean isResumed =
                    interrupted.filter(old -> old.request().equals(request)).isPresent();
            if (confirmAndReplace(journal, planned, isResumed)) {
                return Optional.of(journal);
            }
            return isStopped ? Optional.of(replaceAgain(journal, planned, wanted)) : Optional.empty();
        } finally {
            new PosixDisk().deleteTree(scratch);
        }
    }

    private OwnSalvage salvage(RolledForward.Demand wanted, Activity activity)
            throws IOException, CommandFailedException, InterruptedException {
        session.user().note("rolling this node's WAL forward");
        return OwnSalvage.build(session.state(), machine.target(), activity, wanted, restore.builtFile());
    }

    /** Without a readable db and a backup, only the WAL tells of the members that joined later. They may be serving. */
    private void askMembers(OwnSalvage planned, boolean hasStoppedItself)
            throws CommandFailedException, InterruptedException {
        if (planned.snapshot().membersChangeLater() && restore.cluster().highestRevision() < planned.revision()) {
            throw Refusals.refused(
                    "MembersUnknown",
                    "the members have changed after revision " + planned.revision()
                            + ", and nothing tells the present ones",
                    "use rekindle salvage, and restore every member by hand");
        }
        ClusterSituation cluster = restore.cluster()
                .knowing(
                        ClusterSituation.Membership.of(
                                planned.revision(),
                                planned.snapshot().result().report().members()),
                        restore.probe());
        restore = new SnapshotRestore(session, request, restore.backups(), machine, restore.probe(), cluster);
        restore.refuseIfOthersServe(hasStoppedItself);
    }

    private void refuseIfOthersReachFurther(OwnSalvage planned, String command)
            throws IOException, CommandFailedException {
        if (request.atRevision().isPresent()) {
            return;
        }
        String reach = "this node reaches only revision " + planned.revision() + ", but ";
        String anyway =
                ". To give up the later writes instead, run: " + command + " --at-revision " + planned.revision();
        // An etcd that came back empty may have another ID than its backups. A restore would make it the latest.
        long stored = restore.backups().newestRevision();
        if (stored > planned.revision()) {
            throw Refusals.refused(
                    "NewerSourceExists",
                    reach + "its backups reach revision " + stored + ", so its etcd may have lost its data",
                    "restore with --latest or --at end in place of --roll-forward" + anyway);
        }
        ClusterSituation cluster = restore.cluster();
        Optional<MemberState> ahead = cluster.newerThan(planned.revision())
                .filter(other -> !cluster.isSelfServing() && !other.equals(cluster.self()))
                .filter(other -> planned.member()
                        .wal()
                        .metadata()
                        .filter(ids -> other.isOf(ids.clusterId()))
                        .isPresent());
        if (ahead.isPresent()) {
            throw Refusals.refused(
                    "NewerSourceExists",
                    reach + ahead.get().describe(),
                    "run this command on " + ahead.get().peer().name() + anyway);
        }
    }

    private JoinTicket ticket(String token, OwnSalvage salvaged, List<Peer> members) throws IOException {
        long highest = Math.max(
                restore.cluster().highestRevision(),
                salvaged.snapshot().result().highestRevision());
        // Clients have also seen the revisions of a restore that was undone.
        for (Journal journal : session.state().journals()) {
            highest = Math.max(
                    highest,
                    journal.ticket()
                            .flatMap(JoinTicket::decode)
                            .map(JoinTicket::revision)
                            .orElse(0L));
        }
        long bumped = SnapshotRestore.bumpedRevision(highest, salvaged.member().lastWrite());
        SnapshotReport report = salvaged.snapshot().result().report();
        return new JoinTicket(token, report.sha256(), report.size(), bumped, bumped - salvaged.revision(), members);
    }

    /** Returns false after a dry run, and if the stopped etcd has left other files than those of the plan. */
    private boolean confirmAndReplace(Journal journal, OwnSalvage planned, boolean isResumed)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        ClusterSituation cluster = restore.cluster();
        var replacer = new MemberReplacer(session, machine, journal);
        return replace(replacer, checked -> {
            List<String> plan = describe(planned);
            plan.addAll(checked);
            plan.addAll(restore.describe(journal.joinTicket()));
            boolean isRollback = cluster.serving().isPresent() && !isResumed;
            if (!session.user().confirms(plan, isRollback ? NodeUser.Consent.ROLL_BACK : NodeUser.Consent.PROCEED)) {
                return false;
            }
            restore.saveNewerData(planned.revision());
            replacer.stop();
            isStopped = true;
            // The time of a file is too coarse to show each write of an etcd that was running.
            return !cluster.self().runsEtcd() && planned.isCurrent(session.state(), machine.target());
        });
    }

    private Journal replaceAgain(Journal first, OwnSalvage planned, RolledForward.Demand wanted)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        OwnSalvage last;
        try {
            last = salvage(wanted, Activity.STOPPED);
            if (last.revision() < planned.revision()
                    || (planned.snapshot().isTrusted() && !last.snapshot().isTrusted())) {
                throw Refusals.refused(
                        "RollForwardChanged",
                        "its files now give less than the plan said: "
                                + last.snapshot().describe(),
                        "run the same command again for a new plan");
            }
        } catch (IOException | CommandFailedException e) {
            ErrorReport error = ErrorReports.of(e);
            throw error.during("nothing was replaced, but the control plane is stopped")
                    .withNext((error.next().isEmpty() ? "run the same command again" : error.next())
                            + "\n  or start it as it was: rekindle node undo")
                    .asException();
        }
        session.user()
                .note("with etcd stopped, the result is " + last.snapshot().describe());
        last.snapshot().warnings().stream()
                .filter(warning -> !planned.snapshot().warnings().contains(warning))
                .forEach(warning -> session.user().note("warning: " + warning));
        Journal journal = first.withTicket(
                ticket(first.joinTicket().token(), last, first.joinTicket().members()));
        boolean _ = replace(new MemberReplacer(session, machine, journal), _ -> {
            session.state().write(journal);
            return true;
        });
        return journal;
    }

    private boolean replace(MemberReplacer replacer, SnapshotRestore.Question question)
            throws IOException, RestoreException, CommandFailedException, InterruptedException {
        JoinTicket ticket = replacer.journal().joinTicket();
        session.user().note("verifying and staging it");
        return replacer.replaceStopped(
                restore.content(ticket, new FileSource(restore.builtFile()), ticket.expectations()), database -> {
                    if (!question.ask(restore.check(database, Optional.empty()))) {
                        return false;
                    }
                    DurableFiles.rename(restore.builtFile(), session.state().builtSnapshot(ticket));
                    return true;
                });
    }

    private List<String> describe(OwnSalvage planned) throws IOException {
        ClusterSituation cluster = restore.cluster();
        List<String> plan = new ArrayList<>(List.of(
                "Restore this node's own data in " + planned.member().path() + ", last written at "
                        + planned.member().lastWrite().truncatedTo(ChronoUnit.SECONDS) + ".",
                "The result is " + planned.snapshot().describe() + ". "
                        + (request.atRevision().isPresent()
                                ? "Later writes are lost."
                                : "A mistake among those writes is kept too."),
                "Now: " + cluster.describe() + "."));
        plan.addAll(new OwnData(machine, cluster).faults());
        restore.describeSaving(planned.revision()).ifPresent(plan::add);
        planned.snapshot().warnings().forEach(warning -> plan.add("WARNING: " + warning + "."));
        if (cluster.serving().isPresent()
                && cluster.members().size() > 1
                && request.atRevision().isEmpty()) {
            plan.add("WARNING: what the other members write after this one has stopped is lost.");
        }
        planned.snapshot().notes().forEach(note -> plan.add("Note: " + note + "."));
        return plan;
    }
}
