package dev.rekindle.localize.identity;

import dev.rekindle.common.json.JsonArray;
import dev.rekindle.common.json.JsonNumber;
import dev.rekindle.common.json.JsonObject;
import dev.rekindle.common.json.JsonWriter;
import java.nio.charset.StandardCharsets;

/**
 * Writes etcd's JSON documents for a member, byte for byte as Go does: fields are in the order of etcd {@code
 * server/etcdserver/api/membership/member.go}, empty fields are omitted, and the id is an unsigned number.
 */
public final class EtcdMemberJson {
    private EtcdMemberJson() {}

    /**
     * Returns the row for the members bucket, which is also the context of the ConfChange that adds the member:
     * {@code {"id":N,"peerURLs":[...],"name":"..."}}.
     */
    public static byte[] member(MemberIdentity member) {
        JsonObject.Builder json = JsonObject.builder()
                .put("id", JsonNumber.ofUnsigned(member.id()))
                .put("peerURLs", peerUrls(member));
        if (!member.name().isEmpty()) {
            json.put("name", member.name());
        }
        return JsonWriter.writeUtf8(json.build());
    }

    /** Returns the key of that row: the id in lower-case hexadecimal. */
    public static byte[] memberKey(MemberIdentity member) {
        return member.hexId().getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the value of the v2 store's node {@code raftAttributes}: <code>{"peerURLs":[...]}</code>. */
    public static String raftAttributes(MemberIdentity member) {
        return JsonWriter.write(
                JsonObject.builder().put("peerURLs", peerUrls(member)).build());
    }

    private static JsonArray peerUrls(MemberIdentity member) {
        return JsonArray.ofStrings(member.peerUrls().stream().map(PeerUrl::text).toList());
    }
}
