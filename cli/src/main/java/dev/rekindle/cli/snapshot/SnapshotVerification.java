package dev.rekindle.cli.snapshot;

import dev.rekindle.bbolt.SnapshotCorruptException;
import dev.rekindle.common.process.ExitCode;
import dev.rekindle.localize.failure.Reason;
import dev.rekindle.localize.materialize.RestoredDatabase;
import dev.rekindle.repository.manifest.Manifest;
import dev.rekindle.repository.manifest.Manifest.Difference;
import dev.rekindle.snapshot.HashKv;
import dev.rekindle.snapshot.KeyspaceRules;
import dev.rekindle.snapshot.RevisionUnavailableException;
import dev.rekindle.snapshot.SnapshotFile;
import dev.rekindle.snapshot.SnapshotReport;
import dev.rekindle.snapshot.Trailer;
import dev.rekindle.source.failure.CommandFailedException;
import dev.rekindle.source.failure.ErrorReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares a scanned snapshot with a digest or manifest, and lists the checks that passed. */
final class SnapshotVerification {
    private final Path file;
    private final SnapshotReport report;
    private final List<PassedCheck> steps = new ArrayList<>();

    SnapshotVerification(Path file, SnapshotReport report) {
        this.file = file;
        this.report = report;
        step(
                "length",
                report.size() + " bytes: " + report.pages() + " pages of " + report.pageSize()
                        + ", as recorded in the meta page"
                        + (report.trailer() == Trailer.ABSENT ? "" : ", and 32 bytes of SHA-256"));
        if (report.trailer() == Trailer.VERIFIED) {
            step("trailer", "the trailing SHA-256 matches the pages");
        }
        step("structure", "every page in use has a valid number, type and bounds, sorted keys and one reference");
        step("history", "revisions ascend to " + report.revision() + "; members, leases, alarms and users can be read");
    }

    /** Compares the file's digest with the expected one. */
    void compareDigest(String expected) throws CommandFailedException {
        if (!expected.equalsIgnoreCase(report.sha256())) {
            throw differs(Reason.DIGEST_MISMATCH, "SHA-256 of the file", expected, report.sha256());
        }
        step("digest", "the file's SHA-256 matches --sha256");
    }

    /** Compares the snapshot with the manifest, including HashKV. {@code open} is empty for a pipe. */
    void compareManifest(LocalManifest choice, Optional<SnapshotFile> open) throws IOException, CommandFailedException {
        List<Difference> differences = choice.manifest().verify(report);
        if (!differences.isEmpty()) {
            Difference first = differences.getFirst();
            throw differs(
                    reason(first),
                    "according to " + choice.path() + ", " + first.field(),
                    first.expected(),
                    first.found());
        }
        step("manifest", choice.path() + ": size, SHA-256, revisions, counts, versions and cluster match");
        if (choice.manifest().snapshot().hashKv().isPresent()
                && (open.isPresent() || report.hashKv().isPresent())) {
            compareHashKv(choice.manifest().snapshot().hashKv().get(), open);
        }
    }

    /** Returns the reasons why a restore would refuse this valid snapshot. A pipe allows no rehearsal. */
    List<String> warnings(Optional<SnapshotFile> open) throws IOException {
        List<String> warnings = new ArrayList<>();
        KeyspaceRules.warning(report.bootRevision()).ifPresent(warnings::add);
        if (report.trailer() != Trailer.VERIFIED) {
            warnings.add("the file has no trailing SHA-256, so a restore needs --skip-hash-check");
        }
        try {
            if (open.isPresent()) {
                RestoredDatabase.rehearse(open.get().bbolt());
            }
        } catch (SnapshotCorruptException e) {
            warnings.add("a restore refuses it: " + e.getMessage());
        }
        return warnings;
    }

    /** Returns the checks passed so far, in order. */
    List<PassedCheck> steps() {
        return List.copyOf(steps);
    }

    private void compareHashKv(Manifest.Hash expected, Optional<SnapshotFile> open)
            throws IOException, CommandFailedException {
        String wanted = ReportText.text(
                new HashKv(Long.parseLong(expected.hash(), 16), expected.revision(), expected.compactRevision()));
        String found;
        try {
            found = ReportText.text(
                    report.hashKv().isPresent()
                            ? report.hashKv().get()
                            : open.orElseThrow().hashKv(expected.revision(), expected.compactRevision()));
        } catch (RevisionUnavailableException e) {
            found = String.valueOf(e.getMessage());
        }
        if (!wanted.equals(found)) {
            throw differs(Reason.HASH_KV_MISMATCH, "HashKV", wanted, found);
        }
        step("hashkv", "HashKV matches the manifest: " + wanted);
    }

    private void step(String name, String verified) {
        steps.add(new PassedCheck(name, verified));
    }

    private static Reason reason(Difference difference) {
        return switch (difference.field()) {
            case "object.size", "encoding.plain.size" -> Reason.SIZE_MISMATCH;
            case "object.sha256", "encoding.plain.sha256" -> Reason.DIGEST_MISMATCH;
            case "snapshot.memberClusterId" -> Reason.FOREIGN_CLUSTER;
            case "snapshot.hashKv" -> Reason.HASH_KV_MISMATCH;
            default -> Reason.REVISION_MISMATCH;
        };
    }

    private CommandFailedException differs(Reason reason, String what, String expected, String found) {
        return new ErrorReport(
                        ExitCode.SNAPSHOT,
                        reason.toString(),
                        file + ": this is not the expected snapshot: " + what + " differs",
                        expected,
                        found,
                        "the file is a valid snapshot, but a different one; use the snapshot that matches the digest or manifest")
                .asException();
    }

    /**
     * A check that a snapshot passed.
     *
     * @param name a stable name for scripts
     * @param verified a human-readable description
     */
    record PassedCheck(String name, String verified) {}
}
