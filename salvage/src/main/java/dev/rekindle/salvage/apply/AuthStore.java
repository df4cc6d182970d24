package dev.rekindle.salvage.apply;

import com.google.protobuf.ByteString;
import dev.rekindle.salvage.wal.Fields;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.security.crypto.bcrypt.BCrypt;

/** etcd's users and roles, and the changes to them ({@code server/auth/store.go}). A change that etcd refuses does nothing. */
final class AuthStore {
    private static final int ENABLE = 1000;
    private static final int DISABLE = 1011;
    private static final int ADD_USER = 1100;
    private static final int DELETE_USER = 1101;
    private static final int CHANGE_PASSWORD = 1103;
    private static final int GRANT_ROLE = 1104;
    private static final int REVOKE_ROLE = 1105;
    private static final int ADD_ROLE = 1200;
    private static final int DELETE_ROLE = 1201;
    private static final int GRANT_PERMISSION = 1203;
    private static final int REVOKE_PERMISSION = 1204;

    /** The fields of a request that change users or roles. */
    static final Set<Integer> CHANGES = Set.of(
            ENABLE,
            DISABLE,
            ADD_USER,
            DELETE_USER,
            CHANGE_PASSWORD,
            GRANT_ROLE,
            REVOKE_ROLE,
            ADD_ROLE,
            DELETE_ROLE,
            GRANT_PERMISSION,
            REVOKE_PERMISSION);

    private static final ByteString ROOT = ByteString.copyFromUtf8("root");
    private static final ByteString ENABLED = ByteString.copyFromUtf8("authEnabled");
    private static final ByteString REVISION = ByteString.copyFromUtf8("authRevision");

    /** bcrypt ignores the rest of a password. */
    private static final int MAX_PASSWORD_BYTES = 72;

    private static final int SALT_DIGITS = 21;

    /** @param type 0 to read, 1 to write, 2 for both */
    record Permission(long type, ByteString key, ByteString rangeEnd) {
        static Permission of(Fields fields) {
            return new Permission(fields.varint(1), fields.copy(2), fields.copy(3));
        }

        KeyRange range() {
            return KeyRange.of(key, rangeEnd);
        }

        /** Newer releases refuse to grant any other. */
        boolean isValid() {
            return !key.isEmpty() && range().endsAfter(key);
        }
    }

    private static final class User {
        private final SortedSet<ByteString> roles = new TreeSet<>(KeyRange.ORDER);
        private ByteString hash = ByteString.EMPTY;
        private Optional<ByteString> options = Optional.empty();
    }

    private final Map<ByteString, User> users = new HashMap<>();
    private final Map<ByteString, List<Permission>> roles = new HashMap<>();
    private boolean enabled;
    private long revision;

    AuthStore(SnapshotFile base) throws IOException {
        enabled = base.authentication() == SnapshotReport.Authentication.ENABLED;
        revision = Math.max(1, Buckets.number(Buckets.read(base, "auth").get(REVISION)));
        for (var row : Buckets.read(base, "authUsers").entrySet()) {
            Fields fields = Fields.of(row.getValue());
            var user = new User();
            user.hash = fields.bytes(2);
            user.roles.addAll(fields.repeated(3));
            user.options = Optional.of(fields.bytes(4)).filter(_ -> fields.has(4));
            users.put(row.getKey(), user);
        }
        for (var row : Buckets.read(base, "authRoles").entrySet()) {
            var permissions = new ArrayList<Permission>();
            for (ByteString permission : Fields.of(row.getValue()).repeated(2)) {
                permissions.add(Permission.of(Fields.of(permission)));
            }
            roles.put(row.getKey(), permissions);
        }
    }

    boolean isEnabled() {
        return enabled;
    }

    long revision() {
        return revision;
    }

    boolean isRoot(ByteString name) {
        User user = users.get(name);
        return user != null && user.roles.contains(ROOT);
    }

    /** Returns the permissions of all roles of a user. */
    Stream<Permission> permissionsOf(ByteString name) {
        User user = users.get(name);
        return user == null
                ? Stream.empty()
                : user.roles.stream().flatMap(role -> roles.getOrDefault(role, List.of()).stream());
    }

    /** Returns whether only older releases accept a change. */
    static boolean isInvalid(Request.AuthChange change) throws IOException {
        return change.field() == GRANT_PERMISSION
                && change.fields().has(2)
                && !Permission.of(change.fields().message(2)).isValid();
    }

    /** @param id of the proposal, from which the salt of a password is derived, so that each replay gives the same hash */
    void apply(Request.AuthChange change, long id) throws IOException {
        Fields request = change.fields();
        ByteString name = request.copy(1);
        boolean isGuarded = enabled && name.equals(ROOT);
        User user = users.get(name);
        List<Permission> role = roles.get(name);
        boolean changed = switch (change.field()) {
            case ENABLE -> {
                enabled |= isRoot(ROOT);
                yield false;
            }
            case DISABLE -> {
                boolean was = enabled;
                enabled = false;
                yield was;
            }
            case ADD_USER -> user == null && !name.isEmpty() && addUser(name, request, id);
            case DELETE_USER -> !isGuarded && users.remove(name) != null;
            case CHANGE_PASSWORD -> user != null && setPassword(user, request.bytes(2), request.text(3), id);
            case GRANT_ROLE ->
                user != null
                        && (request.bytes(2).equals(ROOT) || roles.containsKey(request.bytes(2)))
                        && user.roles.add(request.copy(2));
            case REVOKE_ROLE ->
                user != null && !(isGuarded && request.bytes(2).equals(ROOT)) && user.roles.remove(request.bytes(2));
            case ADD_ROLE -> !name.isEmpty() && roles.putIfAbsent(name, new ArrayList<>()) == null;
            case DELETE_ROLE -> !isGuarded && role != null && deleteRole(name);
            case GRANT_PERMISSION -> role != null && request.has(2) && grant(role, Permission.of(request.message(2)));
            case REVOKE_PERMISSION ->
                role != null
                        && role.removeIf(each -> each.key().equals(request.bytes(2))
                                && each.rangeEnd().equals(request.bytes(3)));
            default -> throw new IllegalArgumentException("field " + change.field());
        };
        revision += changed ? 1 : 0;
    }

    private boolean addUser(ByteString name, Fields request, long id) throws IOException {
        var user = new User();
        user.options = Optional.of(request.copy(3));
        return setPassword(user, request.bytes(2), request.text(4), id) && users.put(name, user) == null;
    }

    /** etcd 3.4 logs the password itself, and later releases its hash. */
    private static boolean setPassword(User user, ByteString password, String hash, long id) throws IOException {
        if (Fields.of(user.options.orElse(ByteString.EMPTY)).flag(1)) {
            user.hash = ByteString.EMPTY;
        } else if (hash.isEmpty() && !password.isEmpty()) {
            String salt = HexFormat.of().toHexDigits(id).repeat(2).substring(0, SALT_DIGITS) + ".";
            byte[] bytes = password.substring(0, Math.min(password.size(), MAX_PASSWORD_BYTES))
                    .toByteArray();
            user.hash = ByteString.copyFromUtf8(BCrypt.hashpw(bytes, "$2a$10$" + salt));
        } else {
            try {
                user.hash = ByteString.copyFrom(Base64.getDecoder().decode(hash));
            } catch (IllegalArgumentException _) {
                return false;
            }
        }
        return true;
    }

    private boolean deleteRole(ByteString name) {
        users.values().forEach(user -> user.roles.remove(name));
        return roles.remove(name) != null;
    }

    /** etcd looks only at the first permission with that key, and adds another one if its end differs. */
    private static boolean grant(List<Permission> role, Permission granted) {
        Optional<Permission> same = role.stream()
                .filter(each -> each.key().equals(granted.key()))
                .findFirst()
                .filter(each -> each.rangeEnd().equals(granted.rangeEnd()));
        if (same.isPresent()) {
            role.set(role.indexOf(same.get()), granted);
        } else {
            role.add(granted);
            role.sort(Comparator.comparing(Permission::key, KeyRange.ORDER));
        }
        return true;
    }

    /** Returns the three buckets, by name. */
    Map<String, Map<ByteString, ByteString>> buckets() {
        var userRows = new HashMap<ByteString, ByteString>();
        users.forEach((name, user) -> {
            MessageWriter row = new MessageWriter().bytes(1, name).bytes(2, user.hash);
            user.roles.forEach(role -> row.message(3, role));
            user.options.ifPresent(options -> row.message(4, options));
            userRows.put(name, row.build());
        });
        var roleRows = new HashMap<ByteString, ByteString>();
        roles.forEach((name, permissions) -> {
            MessageWriter row = new MessageWriter().bytes(1, name);
            permissions.forEach(each -> row.message(
                    2,
                    new MessageWriter()
                            .varint(1, each.type())
                            .bytes(2, each.key())
                            .bytes(3, each.rangeEnd())
                            .build()));
            roleRows.put(name, row.build());
        });
        return Map.of(
                "auth",
                Map.of(
                        ENABLED,
                        ByteString.copyFrom(new byte[] {(byte) (enabled ? 1 : 0)}),
                        REVISION,
                        Buckets.number(revision)),
                "authUsers",
                userRows,
                "authRoles",
                roleRows);
    }
}
