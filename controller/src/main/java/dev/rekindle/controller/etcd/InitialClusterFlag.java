package dev.rekindle.controller.etcd;

import dev.rekindle.etcd.MemberList;
import java.util.stream.Collectors;

/**
 * The members of a cluster in the format of {@code --initial-cluster}.
 *
 * @param text such as {@code prod-0=https://prod-0.prod:2380,prod-1=https://prod-1.prod:2380}
 */
public record InitialClusterFlag(String text) {

    /** Formats a member list. All members must have started, because only then do they have a name. */
    public static InitialClusterFlag of(MemberList members) {
        return new InitialClusterFlag(members.members().stream()
                .flatMap(member -> member.peerUrls().stream().map(url -> member.name() + "=" + url))
                .sorted()
                .collect(Collectors.joining(",")));
    }
}
