package dev.rekindle.engine.generations;

import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.rekindle.testing.EtcdVersion;
import dev.rekindle.testing.Slow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Writes, compacts, backs up and restores an etcd three times in a row, with every restore method. */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class GenerationsIT {
    private static final int DEPTH = 3;
    private static final KeyTable TABLE = new KeyTable();

    @ParameterizedTest(name = "{0}, members: {1}, {2}")
    @MethodSource("some")
    void restoresEveryKey(EtcdVersion version, int members, List<RestoreMethod> methods, @TempDir Path work)
            throws Exception {
        restore(version, members, methods, work);
    }

    @Tag("soak")
    @ParameterizedTest(name = "{0}, members: {1}, {2}")
    @MethodSource("all")
    void restoresEveryKeyForEverySequence(
            EtcdVersion version, int members, List<RestoreMethod> methods, @TempDir Path work) throws Exception {
        restore(version, members, methods, work);
    }

    @AfterAll
    static void writeTable() throws IOException {
        TABLE.write();
    }

    /** Covers each method once. */
    static Stream<Arguments> some() {
        return Stream.of(
                arguments(
                        EtcdVersion.V3_6,
                        1,
                        List.of(RestoreMethod.NEW_RAISED, RestoreMethod.IN_PLACE_RAISED, RestoreMethod.NEW_BY_ETCDUTL)),
                arguments(
                        EtcdVersion.V3_6,
                        1,
                        List.of(RestoreMethod.ROLLED_BACK, RestoreMethod.IN_PLACE, RestoreMethod.NEW)));
    }

    /** Covers every sequence of methods, with one and three members. */
    static Stream<Arguments> all() {
        return Stream.of(1, 3)
                .flatMap(members ->
                        orders(DEPTH).stream().map(order -> arguments(version(members, order), members, order)));
    }

    /** Rotates etcd versions so that each gets every method at every position. */
    private static EtcdVersion version(int members, List<RestoreMethod> order) {
        EtcdVersion[] versions = EtcdVersion.values();
        return versions[
                (members + order.stream().mapToInt(RestoreMethod::ordinal).sum()) % versions.length];
    }

    private static List<List<RestoreMethod>> orders(int length) {
        if (length == 0) {
            return List.of(List.of());
        }
        return orders(length - 1).stream()
                .flatMap(order -> Stream.of(RestoreMethod.values())
                        .map(next ->
                                Stream.concat(order.stream(), Stream.of(next)).toList()))
                .toList();
    }

    private static void restore(EtcdVersion version, int members, List<RestoreMethod> methods, Path work)
            throws Exception {
        try (RestoredEtcd etcd =
                RestoredEtcd.start(version, members, work, methods.toString().hashCode(), TABLE)) {
            for (RestoreMethod method : methods) {
                etcd.next(method);
            }
        }
    }
}
