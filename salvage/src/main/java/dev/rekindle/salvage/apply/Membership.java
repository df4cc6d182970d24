package dev.rekindle.salvage.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.rekindle.salvage.wal.Fields;
import dev.rekindle.salvage.wal.RaftLog;
import dev.rekindle.snapshot.SnapshotFile;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The members of a cluster, and the changes to them ({@code server/etcdserver/api/membership/cluster.go}). */
public final class Membership {
    private static final int ADD = 0;
    private static final int REMOVE = 1;
    private static final int UPDATE = 2;
    private static final int ADD_LEARNER = 3;

    private static final String PEER_URLS = "peerURLs";
    private static final String LEARNER = "isLearner";
    private static final JsonMapper JSON = new JsonMapper();

    private final Map<Long, ObjectNode> members = new TreeMap<>(Long::compareUnsigned);
    private final Set<Long> removed = new HashSet<>();

    private Membership() {}

    /**
     * Returns the members after an entry. It takes them from the log if that goes back to the start, because the db of a
     * cluster that etcdctl 3.4 restored also has the former ones.
     */
    public static Membership at(long index, RaftLog log, Optional<SnapshotFile> database) throws IOException {
        var stored = new Membership();
        if (database.isPresent()) {
            for (var row : Buckets.read(database.get(), "members").entrySet()) {
                ObjectNode member = object(row.getValue());
                stored.members.put(member.path("id").bigIntegerValue().longValue(), member);
            }
            for (ByteString id : Buckets.read(database.get(), "members_removed").keySet()) {
                if (id.toStringUtf8().matches("[0-9a-f]{1,16}")) {
                    stored.removed.add(Long.parseUnsignedLong(id.toStringUtf8(), 16));
                }
            }
        }
        if (log.reach(0) < index) {
            return stored;
        }
        var logged = new Membership();
        logged.advance(log, 0, index);
        logged.members.replaceAll((id, member) -> stored.members.getOrDefault(id, member));
        return logged;
    }

    /** Returns members of which only the IDs are known. */
    public static Membership ofVoters(List<Long> ids) {
        var membership = new Membership();
        ids.forEach(id -> membership.members.put(id, JSON.createObjectNode()));
        return membership;
    }

    /** Applies the changes after one index and up to another. */
    public void advance(RaftLog log, long after, long last) throws IOException {
        for (long index : log.memberChanges()) {
            if (index > after
                    && index <= last
                    && Proposal.of(log.entry(index)).request() instanceof Request.MemberChange change) {
                apply(change);
            }
        }
    }

    void apply(Request.MemberChange change) {
        long id = change.id();
        ObjectNode given = object(change.member());
        ObjectNode member = members.get(id);
        switch ((int) change.type()) {
            case ADD, ADD_LEARNER -> {
                if (given.path("isPromote").asBoolean()) {
                    Optional.ofNullable(member).ifPresent(learner -> learner.remove(LEARNER));
                } else if (member == null && !removed.contains(id) && !isUrlTaken(given, id)) {
                    members.put(id, given.without("isPromote"));
                }
            }
            case REMOVE -> {
                if (members.remove(id) != null) {
                    removed.add(id);
                }
            }
            case UPDATE -> {
                if (member != null && given.has(PEER_URLS) && !isUrlTaken(given, id)) {
                    member.set(PEER_URLS, given.get(PEER_URLS));
                }
            }
            default -> {}
        }
    }

    void apply(Request.Publish publish) {
        Optional.ofNullable(members.get(publish.id())).ifPresent(member -> member.setAll(object(publish.attributes())));
    }

    private boolean isUrlTaken(ObjectNode given, long id) {
        List<JsonNode> urls = given.path(PEER_URLS).valueStream().toList();
        return members.entrySet().stream()
                .filter(other -> other.getKey() != id)
                .flatMap(other -> other.getValue().path(PEER_URLS).valueStream())
                .anyMatch(urls::contains);
    }

    public List<Long> voters() {
        return members.entrySet().stream()
                .filter(member -> !member.getValue().path(LEARNER).asBoolean())
                .map(Map.Entry::getKey)
                .toList();
    }

    public boolean isRemoved(long id) {
        return removed.contains(id);
    }

    /** Returns the two buckets, by name. */
    Map<String, Map<ByteString, ByteString>> buckets() {
        var rows = new HashMap<ByteString, ByteString>();
        members.forEach((id, member) -> rows.put(key(id), ByteString.copyFromUtf8(member.toString())));
        return Map.of(
                "members",
                rows,
                "members_removed",
                removed.stream().collect(Collectors.toMap(Membership::key, _ -> ByteString.copyFromUtf8("removed"))));
    }

    private static ByteString key(long id) {
        return ByteString.copyFromUtf8(Long.toHexString(id));
    }

    /** Converts {@code membershippb.Attributes} to the JSON in which etcd stores them. */
    static ByteString attributes(Fields message) {
        ObjectNode json = JSON.createObjectNode().put("name", message.text(1));
        message.repeated(2).forEach(url -> json.withArrayProperty("clientURLs").add(url.toStringUtf8()));
        return ByteString.copyFromUtf8(json.toString());
    }

    private static ObjectNode object(ByteString json) {
        try {
            return JSON.readTree(json.toByteArray()) instanceof ObjectNode object ? object : JSON.createObjectNode();
        } catch (IOException _) {
            // A removal has none, and no key depends on it.
            return JSON.createObjectNode();
        }
    }
}
