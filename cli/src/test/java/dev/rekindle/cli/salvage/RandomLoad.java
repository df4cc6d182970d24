package dev.rekindle.cli.salvage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** Seeded requests of every kind that etcd writes to its WAL. Many of them fail, or are denied. For one thread. */
final class RandomLoad {
    private static final List<String> AREAS = List.of("/a/", "/b/", "/c/");
    private static final List<String> USERS = List.of("alice", "bob", "carol");
    private static final List<String> ROLES = List.of("alice", "bob", "extra");

    /** Few and fixed, so that requests meet a lease before its grant, and after its revocation. */
    private static final List<Long> LEASES = List.of(1L, 2L, 3L, 300L, 1L << 40, Long.MAX_VALUE - 1);

    private final Clients clients;
    private final Random random;
    private final Map<String, String> lastValues = new HashMap<>();
    private boolean disputed;
    private boolean alarm;
    private long revision = 1;
    private Runnable betweenRequests = () -> {};

    RandomLoad(Clients clients, long seed) {
        this.clients = clients;
        this.random = new Random(new Random(seed).nextLong());
    }

    /** Also sends the requests on which etcd's patch releases disagree. */
    RandomLoad withDisputedRequests() {
        disputed = true;
        return this;
    }

    /** Runs an action after each request, also while an alarm is raised or the login is off. */
    RandomLoad afterEachRequest(Runnable action) {
        betweenRequests = action;
        return this;
    }

    /** Sends about this many requests. Afterwards no alarm is raised, and the login is as it was. */
    void run(int requests) {
        for (int i = 0; i < requests; i++) {
            int dice = random.nextInt(100);
            if (dice < 2) {
                compact();
            } else if (dice < 4) {
                underAlarm(oneIn(3) ? "CORRUPT" : "NOSPACE");
            } else if (dice < 13 && clients.hasLogin()) {
                changeAuth();
            } else {
                write();
            }
            betweenRequests.run();
        }
    }

    private void write() {
        int dice = random.nextInt(100);
        if (dice < 8) {
            send(user(), "/lease/grant", Map.of("ID", pick(LEASES), "TTL", 7200 + random.nextInt(100)));
        } else if (dice < 11) {
            send(user(), "/lease/revoke", Map.of("ID", pick(LEASES)));
        } else {
            writeKeys();
        }
    }

    /** Sends one put, deletion or transaction. */
    Clients.Answer writeKeys() {
        String user = user();
        int dice = random.nextInt(100);
        if (dice < 50) {
            return send(user, "/kv/put", put(user, true));
        }
        return dice < 59 ? send(user, "/kv/deleterange", delete(user)) : send(user, "/kv/txn", transaction(user, 0));
    }

    /** Compacts, often at a deletion, whose row some releases keep. */
    void compact() {
        History history = clients.history();
        long floor = history.revision() - 30;
        List<History.Row> deletions = history.rows().stream()
                .filter(row -> row.isDeletion() && row.revision() > floor)
                .toList();
        long at = deletions.isEmpty() || oneIn(2)
                ? Math.max(1, floor + random.nextInt(31))
                : pick(deletions).revision();
        clients.decide(user(), "/kv/compaction", Map.of("revision", at, "physical", true));
    }

    private void underAlarm(String type) {
        clients.alarm("ACTIVATE", type);
        alarm = true;
        for (int i = random.nextInt(2, 8); i > 0; i--) {
            write();
            betweenRequests.run();
        }
        alarm = false;
        clients.alarm("DEACTIVATE", type);
    }

    private void changeAuth() {
        String actor = oneIn(6) ? pick(USERS) : Clients.ROOT;
        String user = pick(USERS);
        String role = pick(ROLES);
        String area = pick(AREAS);
        switch (random.nextInt(16)) {
            case 0, 1 -> setPassword(actor, "/auth/user/add", user);
            case 2 -> setPassword(actor, "/auth/user/changepw", user);
            case 3 -> setPassword(actor, "/auth/user/changepw", Clients.ROOT);
            case 4 -> {
                if (clients.decide(actor, "/auth/user/delete", Map.of("name", "carol"))
                        .ok()) {
                    clients.passwords().remove("carol");
                }
            }
            case 5, 6 -> clients.decide(actor, "/auth/user/grant", Map.of("user", user, "role", role));
            case 7 -> clients.decide(actor, "/auth/user/revoke", Map.of("name", user, "role", role));
            case 8 -> clients.decide(actor, "/auth/role/add", Map.of("name", role));
            case 9 -> clients.decide(actor, "/auth/role/delete", Map.of("role", "extra"));
            case 10, 11, 12 -> {
                Map<String, Object> permission = permissionRange(area);
                permission.put("permType", pick(List.of("READ", "WRITE", "READWRITE", "READWRITE")));
                clients.decide(actor, "/auth/role/grant", Map.of("name", role, "perm", permission));
            }
            case 13 -> {
                Map<String, Object> request = permissionRange(area);
                request.put("role", role);
                clients.decide(actor, "/auth/role/revoke", request);
            }
            case 14 ->
                clients.decide(
                        actor,
                        "/auth/user/add",
                        Map.of("name", "robot" + random.nextInt(3), "options", Map.of("no_password", true)));
            default -> withoutLogin();
        }
        // A signed token names its auth revision. The other users keep theirs, and are refused once.
        clients.logOut(Clients.ROOT);
    }

    private Map<String, Object> permissionRange(String area) {
        return new HashMap<>(
                switch (random.nextInt(4)) {
                    case 0 -> Map.of("key", Clients.bytes(area + "1"));
                    case 1 -> Map.of("key", Clients.bytes(area), "range_end", Clients.bytes(area + "2"));
                    case 2 -> Map.of("key", Clients.bytes(area + "2"), "range_end", Clients.end(area));
                    default -> Map.of("key", Clients.bytes(area), "range_end", Clients.end(area));
                });
    }

    private void setPassword(String actor, String path, String user) {
        String password = Clients.SECRET + random.nextInt(1_000_000);
        if (clients.decide(actor, path, Map.of("name", user, "password", password))
                .ok()) {
            clients.passwords().put(user, password);
        }
    }

    private void withoutLogin() {
        clients.root("/auth/disable", Map.of());
        clients.setLogin(false);
        for (int i = 0; i < 3; i++) {
            write();
            betweenRequests.run();
        }
        clients.root("/auth/enable", Map.of());
        clients.setLogin(true);
    }

    private Map<String, Object> transaction(String user, int depth) {
        return Map.of(
                "compare",
                        Stream.generate(() -> compare(user))
                                .limit(random.nextInt(3))
                                .toList(),
                "success", operations(user, depth),
                "failure", operations(user, depth));
    }

    private List<Map<String, Object>> operations(String user, int depth) {
        boolean free = disputed || user.equals(Clients.ROOT);
        var operations = new ArrayList<Map<String, Object>>();
        for (int i = random.nextInt(4); i > 0; i--) {
            int dice = random.nextInt(10);
            if (dice < 2 && depth < 2 && free && (disputed || !alarm)) {
                operations.add(Map.of("request_txn", transaction(user, depth + 1)));
            } else if (dice < 7) {
                operations.add(Map.of("request_put", put(user, free)));
            } else if (dice < 9 || !free) {
                operations.add(Map.of("request_delete_range", delete(user)));
            } else {
                Map<String, Object> read = range(user, 2);
                if (disputed && oneIn(2)) {
                    read.put("revision", random.nextLong(1, revision + 20));
                }
                operations.add(Map.of("request_range", read));
            }
        }
        return operations;
    }

    private Map<String, Object> compare(String user) {
        Map<String, Object> compare = range(user, 4);
        compare.put("result", pick(List.of("EQUAL", "GREATER", "LESS", "NOT_EQUAL")));
        long recent = oneIn(3) ? 0 : Math.max(0, revision - random.nextInt(60));
        String value = lastValues.getOrDefault(new String((byte[]) compare.get("key"), ISO_8859_1), "");
        compare.putAll(
                switch (random.nextInt(5)) {
                    case 0 -> Map.of("target", "VERSION", "version", random.nextInt(3));
                    case 1 -> Map.of("target", "CREATE", "create_revision", recent);
                    case 2 -> Map.of("target", "MOD", "mod_revision", recent);
                    case 3 -> Map.of("target", "LEASE", "lease", oneIn(2) ? 0L : pick(LEASES));
                    default -> Map.of("target", "VALUE", "value", Clients.bytes(value));
                });
        return compare;
    }

    private Map<String, Object> put(String user, boolean withOptions) {
        String key = key(user);
        var put = new HashMap<String, Object>(Map.of("key", Clients.bytes(key)));
        if (oneIn(10)) {
            put.put("ignore_value", true);
        } else {
            String padding = "x".repeat(oneIn(40) ? 5000 : random.nextInt(200));
            String value = oneIn(30) ? "" : Clients.SECRET + (char) random.nextInt(256) + random.nextInt() + padding;
            put.put("value", Clients.bytes(value));
            lastValues.put(key, value);
        }
        if (oneIn(10)) {
            put.put("ignore_lease", true);
        } else if (withOptions && oneIn(4)) {
            put.put("lease", pick(LEASES));
        }
        put.put("prev_kv", withOptions && oneIn(5));
        return put;
    }

    private Map<String, Object> delete(String user) {
        Map<String, Object> delete = range(user, 4);
        delete.put("prev_kv", oneIn(4));
        return delete;
    }

    private Map<String, Object> range(String user, int oneInIsRange) {
        String key = key(user);
        var range = new HashMap<String, Object>(Map.of("key", Clients.bytes(key)));
        if (oneIn(oneInIsRange)) {
            // An end may be before the start. A zero byte means all keys from the start on.
            boolean anyEnd = oneIn(5) && (disputed || user.equals(Clients.ROOT));
            byte[] end = anyEnd ? Clients.bytes(key.substring(0, 3) + random.nextInt(4)) : Clients.end(key);
            range.put("range_end", key.startsWith("/c/") && oneIn(8) ? new byte[1] : end);
        }
        return range;
    }

    private String key(String user) {
        String area = oneIn(5) || user.equals(Clients.ROOT) ? pick(AREAS) : user.equals("bob") ? "/b/" : "/a/";
        // Bytes above 127 sort last in etcd, and first as Java's bytes.
        return area + (area.equals("/c/") && oneIn(4) ? String.valueOf((char) 0xe9) : "") + random.nextInt(36);
    }

    private String user() {
        if (!clients.hasLogin() || (alarm && !disputed) || oneIn(2)) {
            return Clients.ROOT;
        }
        return oneIn(20) ? "nobody" : pick(USERS);
    }

    private Clients.Answer send(String user, String path, Map<String, ?> body) {
        Clients.Answer answer = clients.send(random.nextInt(3), user, path, body);
        revision = Math.max(revision, answer.revision());
        return answer;
    }

    private boolean oneIn(int n) {
        return random.nextInt(n) == 0;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
