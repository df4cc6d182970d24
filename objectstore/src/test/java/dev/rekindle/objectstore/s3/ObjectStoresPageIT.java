package dev.rekindle.objectstore.s3;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.objectstore.ObjectPrefix;
import dev.rekindle.objectstore.ObjectStore;
import dev.rekindle.objectstore.StoreProbe;
import dev.rekindle.objectstore.StoreProbe.Check;
import dev.rekindle.objectstore.StoreProbe.Finding;
import dev.rekindle.testing.store.BucketOption;
import dev.rekindle.testing.store.Minio;
import dev.rekindle.testing.store.S3Feature;
import dev.rekindle.testing.store.S3Server;
import dev.rekindle.testing.store.SeaweedFs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the probe results in {@code docs/how-to/stores.md} against real servers. */
class ObjectStoresPageIT {
    private static final Path PAGE = Path.of("..", "docs", "how-to", "stores.md");
    private static final String MARKER = "<!-- generated from here on -->\n\n";

    @Test
    void matchesMinioProbe() throws IOException {
        Map<Check, Finding> findings = findings(Minio.shared());

        List<String> page = Files.readAllLines(PAGE);

        for (Check check : Check.values()) {
            assertThat(page).anyMatch(line -> line.startsWith("| " + name(check) + " | " + verdict(findings, check)));
        }
        assertThat(page.stream().filter(line -> line.startsWith("- MinIO, "))).isEqualTo(notGood("MinIO", findings));
    }

    @Tag("soak")
    @Test
    void isUpToDate() throws IOException {
        String page = page();

        if (System.getProperty("rekindle.docs", "").equals("write")) {
            Files.writeString(PAGE, page);
        }

        assertThat(comparable(Files.readString(PAGE)))
                .as("stale; regenerate it: TESTS_JAVA=-Drekindle.docs=write hack/soak ObjectStoresPageIT")
                .isEqualTo(comparable(page));
    }

    /** Drops the SeaweedFS column and details if the installed version is not the documented one. */
    private static String comparable(String page) {
        return SeaweedFs.isDocumentedVersion() ? page : page.replaceAll("(?m)^- SeaweedFS.*\\n| \\w+ \\|$", "");
    }

    private static String page() throws IOException {
        var columns = new ArrayList<Map<Check, Finding>>();
        var names = new ArrayList<String>();
        for (Map.Entry<String, S3Server> server : S3Servers.all().entrySet()) {
            names.add(server.getKey());
            columns.add(findings(server.getValue()));
        }
        String current = Files.readString(PAGE);
        assertThat(current).containsOnlyOnce(MARKER);
        var text = new StringBuilder(current.substring(0, current.indexOf(MARKER)) + MARKER);
        text.append("| | " + String.join(" | ", names) + " |\n|---|" + "---|".repeat(names.size()) + "\n");
        for (Check check : Check.values()) {
            text.append("| " + name(check) + " | ");
            text.append(String.join(
                            " | ",
                            columns.stream()
                                    .map(column -> verdict(column, check))
                                    .toList()) + " |\n");
        }
        text.append("\nDetails:\n\n");
        for (int i = 0; i < names.size(); i++) {
            notGood(names.get(i), columns.get(i)).forEach(line -> text.append(line + "\n"));
        }
        return text.toString();
    }

    private static List<String> notGood(String server, Map<Check, Finding> findings) {
        return findings.values().stream()
                .filter(finding -> finding.verdict() != StoreProbe.Verdict.GOOD)
                .sorted(Comparator.comparing(Finding::check))
                .map(finding -> "- " + server + ", " + name(finding.check()) + ": " + stable(finding.detail()))
                .toList();
    }

    private static String name(Check check) {
        return check.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Removes the parts that differ between runs. */
    private static String stable(String detail) {
        return detail.replaceAll("rekindle-[a-z-]*[0-9a-f]{8}-[0-9a-f-]{27}", "…")
                .replaceAll("127\\.0\\.0\\.1:[0-9]+", "…")
                .replaceAll(", request [^)]*", "");
    }

    private static String verdict(Map<Check, Finding> column, Check check) {
        Finding finding = column.get(check);
        return finding == null ? "–" : finding.verdict().name().toLowerCase(Locale.ROOT);
    }

    private static Map<Check, Finding> findings(S3Server server) throws IOException {
        BucketOption[] options = server.features().contains(S3Feature.OBJECT_LOCK)
                ? new BucketOption[] {BucketOption.OBJECT_LOCK}
                : new BucketOption[0];
        try (ObjectStore store = S3Store.open(Bucket.on(server, options).options())) {
            return store.probe(ObjectPrefix.ROOT).findings().stream()
                    .collect(Collectors.toMap(Finding::check, finding -> finding));
        }
    }
}
