package dev.rekindle.cli.salvage;

import dev.rekindle.salvage.Diagnosis;
import dev.rekindle.salvage.Outcome;
import dev.rekindle.salvage.Salvage;
import java.util.Optional;

/**
 * The one command that follows a diagnosis.
 *
 * @param advice what to know before it; may be empty
 * @param command empty if etcd only needs a start
 */
record NextStep(String advice, String command) {
    /**
     * @param operands name the directory and its WAL
     * @param backups the flags for the backups, as they were typed
     * @param node the flags of a node command, if it is a control plane's directory
     */
    static NextStep of(Diagnosis diagnosis, Salvage salvage, String operands, String backups, Optional<String> node) {
        Optional<Outcome> outcome = salvage.outcome();
        String save = "rekindle salvage " + operands + backups + " --to salvaged.db";
        String others = diagnosis.voters() > 1
                ? "This is one of " + diagnosis.voters()
                        + " voters. If most of the others still serve, nothing is lost, and this one only has to join again"
                : "";
        if (diagnosis.worst().isEmpty()) {
            return new NextStep(
                    "If etcd does not start, the cause is not in these files: see its flags, certificates and peers.",
                    "");
        }
        return switch (diagnosis.worst().get().kind()) {
            case NEWER_ETCD -> new NextStep("Install the etcd of the data, and check its version:", "etcd --version");
            case NO_SPACE ->
                new NextStep(
                        "Start etcd. Then, with your flags for etcdctl, drop the history and disarm:",
                        "etcdctl compact " + outcome.orElseThrow().revision()
                                + " --physical && etcdctl defrag --cluster && etcdctl alarm disarm");
            case MEMBER_REMOVED ->
                node.map(flags -> new NextStep("", "rekindle node rejoin" + flags))
                        .orElse(new NextStep(
                                "To join again, run etcdctl member add, and start it as that prints. If the cluster is gone, this saves what the member had:",
                                save));
            default -> {
                if (node.isPresent() && outcome.isPresent()) {
                    yield new NextStep(
                            others.isEmpty()
                                    ? ""
                                    : others + "; the command checks that first, and then names rekindle node rejoin."
                                            + " If the others are gone for good, add --only-this-node.",
                            "rekindle node restore --roll-forward" + backups + node.get());
                }
                String rejoin = others.isEmpty()
                        ? ""
                        : others
                                + ": etcdctl member remove, member add, and a start with an empty directory. Otherwise add the others' directories to the command. ";
                yield outcome.isPresent()
                        ? new NextStep(rejoin.strip(), save)
                        : new NextStep(
                                rejoin + (backups.isEmpty() ? "If you have a backup, add --from with it. " : "")
                                        + "Without a usable one, --carve takes what rows the db still has.",
                                save + " --carve");
            }
        };
    }
}
