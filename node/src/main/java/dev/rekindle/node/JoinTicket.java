package dev.rekindle.node;

import dev.rekindle.common.text.ShellWord;
import dev.rekindle.localize.failure.UsageException;
import dev.rekindle.localize.request.Expectations;
import dev.rekindle.localize.request.MemberPlan;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.zip.CRC32;

/**
 * Fixes everything that the members of one restore must agree on. It holds no secret.
 *
 * @param token gives the new cluster IDs that no earlier one has
 * @param sha256 of the decoded snapshot
 * @param revision at which the new cluster starts
 * @param bump the distance to that from the snapshot's revision
 * @param members the first one began the restore
 */
record JoinTicket(String token, String sha256, long size, long revision, long bump, List<Peer> members) {
    private static final String FORMAT = "1";
    private static final int FIELDS = 8;

    JoinTicket {
        members = List.copyOf(members);
    }

    /** Returns one word for a command line. */
    String encode() {
        String text = String.join(
                " ",
                FORMAT,
                token,
                sha256,
                Long.toString(size),
                Long.toString(revision),
                Long.toString(bump),
                Peer.initialCluster(members));
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString((text + " " + checksum(text)).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns empty if the word is incomplete, changed, or of a later release. */
    static Optional<JoinTicket> decode(String word) {
        try {
            String text = new String(Base64.getUrlDecoder().decode(word.replaceAll("\\s", "")), StandardCharsets.UTF_8);
            String[] fields = text.split(" ", -1);
            if (fields.length != FIELDS
                    || !fields[0].equals(FORMAT)
                    || !fields[7].equals(checksum(text.substring(0, text.lastIndexOf(' '))))) {
                return Optional.empty();
            }
            return Optional.of(new JoinTicket(
                    fields[1],
                    fields[2],
                    Long.parseLong(fields[3]),
                    Long.parseLong(fields[4]),
                    Long.parseLong(fields[5]),
                    Peer.parse(fields[6])));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static String checksum(String text) {
        var crc = new CRC32();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }

    Expectations expectations() {
        return new Expectations(
                OptionalLong.of(size),
                Optional.of(sha256),
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalLong.empty());
    }

    Peer first() {
        return members.getFirst();
    }

    MemberPlan planFor(Peer self) {
        Peer member = members.stream().filter(self::is).findFirst().orElseThrow();
        return new MemberPlan(member.name(), Peer.initialCluster(members), String.join(",", member.urls()), token);
    }

    long clusterId() throws UsageException {
        return planFor(first()).identify().id();
    }

    /** Returns the command for the other nodes. */
    String command(Optional<String> recoveryFile) {
        return "rekindle node restore"
                + recoveryFile
                        .map(file -> " --recovery-file " + ShellWord.quote(file))
                        .orElse("") + " --join " + encode();
    }
}
