package dev.rekindle.node;

import dev.rekindle.common.text.ShellWord;
import dev.rekindle.localize.datadir.MemberFiles;
import dev.rekindle.localize.disk.PosixDisk;
import dev.rekindle.repository.select.Chosen;
import dev.rekindle.salvage.NewerWrites;
import dev.rekindle.salvage.base.MemberDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The lines of a plan about the data that a restore replaces. */
record OwnData(Machine machine, ClusterSituation cluster) {
    /** A larger db would delay the plan by seconds. */
    private static final long MAX_CHECKED_BYTES = 256L << 20;

    /** Says how to keep writes that are newer than a choice, and counts them unless etcd has. */
    List<String> newerThan(Chosen choice, String rollForward) {
        long clusterId = Long.parseUnsignedLong(choice.manifest().source().clusterId(), 16);
        List<String> lines = new ArrayList<>();
        Optional<MemberState> holder = cluster.newerThan(choice.revision()).filter(member -> member.isOf(clusterId));
        if (holder.isEmpty() && cluster.self().status().isEmpty()) {
            Optional<String> newer = NewerWrites.describe(machine.target(), choice.manifest(), choice.revision());
            newer.ifPresent(clause -> lines.add("WARNING: this node's disk " + clause + "."));
            holder = newer.map(_ -> cluster.self());
        }
        holder.ifPresent(member -> lines.add(
                (member.hasQuorum() ? "To keep the writes up to a mistake" : "To keep those writes") + ", run instead"
                        + (member.equals(cluster.self())
                                ? ""
                                : " on " + member.peer().name()) + ": " + rollForward
                        + (member.hasQuorum() ? " --at-revision N" : "")));
        return lines;
    }

    /** Names what is seen to keep this node's etcd from running. */
    List<String> faults() {
        List<String> lines = new ArrayList<>();
        if (machine.kind() != Machine.Kind.CONFIGURED || cluster.self().runsEtcd()) {
            return lines;
        }
        Path dataDir = machine.target().dataDir();
        Path file = new MemberFiles(dataDir, new PosixDisk()).database();
        try (var database = new MemberDatabase(file)) {
            if (!database.exists()) {
                lines.add("This node's db is missing: " + file + ".");
            } else if (database.unchecked().isEmpty() || Files.size(file) <= MAX_CHECKED_BYTES) {
                database.damage().ifPresent(damage -> lines.add("This node's db is damaged: " + damage + "."));
            } else {
                lines.add("To check this node's data, run: rekindle diagnose " + ShellWord.quote(dataDir.toString()));
            }
        } catch (IOException | RuntimeException _) {
            // A db that cannot be read is a reason to restore.
        }
        return lines;
    }
}
