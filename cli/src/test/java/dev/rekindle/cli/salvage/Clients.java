package dev.rekindle.cli.salvage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.rekindle.cli.CommandLineRun;
import dev.rekindle.testing.Await;
import dev.rekindle.testing.EtcdProcess;
import dev.rekindle.testing.KvHash;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;

/** The clients of one etcd: they send any request as any user, and remember what etcd has acknowledged. */
final class Clients {
    /** Starts every value and every password, so that a test can search the output for them. */
    static final String SECRET = "s3cr3t";

    static final String ROOT = "root";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int UNAVAILABLE = 14;
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    record Answer(int code, JsonNode json) {
        boolean ok() {
            return code == 0;
        }

        long revision() {
            return json.at("/header/revision").asLong();
        }

        String message() {
            return json.path("message").asText();
        }

        /** Returns whether the request may or may not have been applied. */
        boolean isOpen() {
            return code == UNAVAILABLE || message().contains("deadline exceeded");
        }
    }

    /** An acknowledged request, with the key and the value if it is a plain put. */
    record Write(long revision, String key, String value) {}

    private final Map<String, String> passwords = new ConcurrentHashMap<>();
    private final Map<String, String> tokens = new ConcurrentHashMap<>();
    private final Queue<Write> acknowledged = new ConcurrentLinkedQueue<>();
    private final History history;
    private volatile List<EtcdProcess> members;
    private volatile boolean login;

    Clients(EtcdProcess... members) {
        this(new History(), List.of(members));
    }

    Clients(History history, List<EtcdProcess> members) {
        this.history = history;
        this.members = members;
    }

    /** Sends later requests to these members, and logs in again, as a restart requires. */
    void connect(List<EtcdProcess> others) {
        members = others;
        tokens.clear();
    }

    /** Sends later requests to one member, and keeps the tokens, because a login needs a quorum. */
    void focus(EtcdProcess member) {
        members = List.of(member);
    }

    boolean hasLogin() {
        return login;
    }

    void setLogin(boolean enabled) {
        login = enabled;
        tokens.clear();
    }

    Map<String, String> passwords() {
        return passwords;
    }

    void logOut(String user) {
        tokens.remove(user);
    }

    List<Write> acknowledged() {
        return List.copyOf(acknowledged);
    }

    /** Sends a request once. A user who cannot log in sends it without a token. */
    Answer send(int member, String user, String path, Map<String, ?> body) {
        EtcdProcess etcd = members.get(member % members.size());
        Answer answer = post(etcd, token(etcd, user), path, body);
        if (answer.message().contains("auth store is old") || answer.message().contains("invalid auth token")) {
            logOut(user);
        }
        if (answer.ok() && path.matches("/kv/(put|txn|deleterange)|/lease/revoke")) {
            boolean plain = path.equals("/kv/put") && body.containsKey("value");
            acknowledged.add(new Write(
                    answer.revision(),
                    plain ? new String((byte[]) body.get("key"), ISO_8859_1) : "",
                    plain ? new String((byte[]) body.get("value"), ISO_8859_1) : ""));
        }
        return answer;
    }

    /** Sends a request that does no harm twice, and waits out an election. */
    Answer decide(String user, String path, Map<String, ?> body) {
        var last = new ArrayList<Answer>();
        Await.until("an answer to " + path, TIMEOUT, () -> {
            last.add(send(0, user, path, body));
            return !last.getLast().isOpen();
        });
        return last.getLast();
    }

    /** Sends a request that must succeed, as root. */
    Answer root(String path, Map<String, ?> body) {
        Answer answer = decide(ROOT, path, body);
        assertThat(answer.ok()).as("%s: %s", path, answer).isTrue();
        return answer;
    }

    long put(String key, String value) {
        return root("/kv/put", putOf(key, value)).revision();
    }

    /** Writes keys that no other request touches. */
    void putMany(String prefix, int count) {
        for (int i = 0; i < count; i++) {
            put(prefix + i, prefix + i);
        }
    }

    void alarm(String action, String type) {
        root("/maintenance/alarm", Map.of("action", action, "alarm", type, "memberID", "1"));
    }

    void addUser(String name) {
        passwords.put(name, SECRET + "-of-" + name);
        root("/auth/user/add", Map.of("name", name, "password", password(name)));
        root("/auth/role/add", Map.of("name", name));
        root("/auth/user/grant", Map.of("user", name, "role", name));
    }

    /** Turns the login on. Alice may use /a/ and read /b/; Bob may use /b/ and write /a/. */
    void enableLogin() {
        List.of(ROOT, "alice", "bob").forEach(this::addUser);
        permit("alice", "READWRITE", "/a/");
        permit("alice", "READ", "/b/");
        permit("bob", "READWRITE", "/b/");
        permit("bob", "WRITE", "/a/");
        root("/auth/enable", Map.of());
        setLogin(true);
    }

    private void permit(String role, String type, String prefix) {
        var permission = Map.of("permType", type, "key", bytes(prefix), "range_end", end(prefix));
        root("/auth/role/grant", Map.of("name", role, "perm", permission));
    }

    String password(String user) {
        return passwords.getOrDefault(user, "");
    }

    /** Returns the history as far as it has been read. */
    History known() {
        return history;
    }

    /** Reads the history up to etcd's current revision. */
    History history() {
        long current = root("/kv/range", Map.of("key", bytes("\0"))).revision();
        if (current > history.revision()) {
            var all = Map.of("key", bytes("\0"), "range_end", bytes("\0"), "start_revision", history.revision() + 1);
            stream("/watch", Map.of("create_request", all), result -> {
                assertThat(result.path("canceled").asBoolean()).as("%s", result).isFalse();
                result.path("events").forEach(event -> history.add(row(event.path("kv"))));
                return history.revision() < current;
            });
        }
        return history;
    }

    Map<String, History.Row> keys() {
        var keys = new TreeMap<String, History.Row>();
        root("/kv/range", Map.of("key", bytes("\0"), "range_end", bytes("\0")))
                .json()
                .path("kvs")
                .forEach(kv -> keys.put(text(kv.path("key")), row(kv)));
        return keys;
    }

    /** Saves the same bytes as etcdctl, without the cost of a process. */
    Path snapshot(Path file) throws IOException {
        var all = new ByteArrayOutputStream();
        stream("/maintenance/snapshot", Map.of(), result -> {
            all.writeBytes(bytes(text(result.path("blob"))));
            return true;
        });
        return Files.write(file, all.toByteArray());
    }

    /** Backs the first member up with Rekindle. */
    JsonNode backUp(Path store, Object... more) throws IOException {
        var words = new ArrayList<Object>(List.of("backup", "--no-compare", "--endpoints"));
        words.addAll(List.of(
                members.getFirst().clientUrl(),
                "--to",
                Files.createDirectories(store).toUri()));
        words.addAll(login ? List.of("--user", "root:" + password(ROOT)) : List.of());
        words.addAll(List.of(more));
        return CommandLineRun.inJson(words.toArray()).orFail().json();
    }

    /** Waits until each member has applied everything, and has written it to its db. */
    void flush() {
        for (int i = 0; i < members.size(); i++) {
            int member = i;
            Await.until(
                    "a flush of " + members.get(i),
                    TIMEOUT,
                    () -> send(member, ROOT, "/kv/range", Map.of("key", bytes("\0")))
                                    .ok()
                            && send(member, ROOT, "/maintenance/hash", Map.of()).ok());
        }
    }

    EtcdProcess leader() {
        var found = new ArrayList<EtcdProcess>();
        Await.until("a leader", TIMEOUT, () -> {
            for (int i = 0; i < members.size(); i++) {
                JsonNode status = send(i, ROOT, "/maintenance/status", Map.of()).json();
                if (status.has("leader") && status.path("leader").equals(status.at("/header/member_id"))) {
                    found.add(members.get(i));
                }
            }
            return !found.isEmpty();
        });
        return found.getLast();
    }

    KvHash hashKv() {
        EtcdProcess etcd = members.getFirst();
        return (login ? etcd.etcdctl().user(ROOT, password(ROOT)) : etcd.etcdctl()).hashKv(0);
    }

    boolean canLogIn(String user, String password) {
        return post(members.getFirst(), "", "/auth/authenticate", Map.of("name", user, "password", password))
                .ok();
    }

    /** Finds root's password in an etcd that may have an earlier state, in which the login may also be off. */
    void useAnyOf(List<String> rootPasswords) {
        Optional<String> valid = rootPasswords.stream()
                .filter(password -> canLogIn(ROOT, password))
                .findFirst();
        valid.ifPresent(password -> passwords.put(ROOT, password));
        setLogin(valid.isPresent());
    }

    static Map<String, Object> putOf(String key, String value) {
        return new HashMap<>(Map.of("key", bytes(key), "value", bytes(SECRET + value)));
    }

    static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    static byte[] end(String prefix) {
        byte[] end = bytes(prefix);
        end[end.length - 1]++;
        return end;
    }

    private String token(EtcdProcess etcd, String user) {
        if (!login || !passwords.containsKey(user)) {
            return "";
        }
        if (!tokens.containsKey(user)) {
            Await.until("an answer to the login", TIMEOUT, () -> {
                Answer answer = post(etcd, "", "/auth/authenticate", Map.of("name", user, "password", password(user)));
                if (answer.ok()) {
                    tokens.put(user, answer.json().path("token").asText());
                }
                return !answer.isOpen() || !etcd.isAlive();
            });
        }
        return tokens.getOrDefault(user, "");
    }

    private static Answer post(EtcdProcess etcd, String token, String path, Map<String, ?> body) {
        try {
            HttpResponse<byte[]> response =
                    HTTP.send(request(etcd, token, path, body), HttpResponse.BodyHandlers.ofByteArray());
            JsonNode json = JSON.readTree(response.body());
            return new Answer(
                    response.statusCode() == 200 ? 0 : json.path("code").asInt(UNAVAILABLE), json);
        } catch (IOException e) {
            return new Answer(UNAVAILABLE, JSON.createObjectNode().put("message", e.toString()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    private void stream(String path, Map<String, ?> body, Predicate<JsonNode> more) {
        EtcdProcess etcd = members.getFirst();
        try (var lines = new BufferedReader(new InputStreamReader(
                HTTP.send(request(etcd, token(etcd, ROOT), path, body), HttpResponse.BodyHandlers.ofInputStream())
                        .body(),
                UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonNode result = JSON.readTree(line).path("result");
                if (result.isMissingNode()) {
                    throw new AssertionError(path + ": " + line);
                }
                if (!more.test(result)) {
                    return;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    private static HttpRequest request(EtcdProcess etcd, String token, String path, Map<String, ?> body)
            throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(etcd.clientUrl() + "/v3" + path))
                .timeout(TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)));
        return (token.isEmpty() ? request : request.header("Authorization", token)).build();
    }

    private static History.Row row(JsonNode kv) {
        return new History.Row(
                text(kv.path("key")),
                kv.path("mod_revision").asLong(),
                kv.path("create_revision").asLong(),
                kv.path("version").asLong(),
                text(kv.path("value")),
                kv.path("lease").asLong());
    }

    private static String text(JsonNode base64) {
        return new String(Base64.getDecoder().decode(base64.asText()), ISO_8859_1);
    }
}
