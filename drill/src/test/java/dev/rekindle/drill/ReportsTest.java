package dev.rekindle.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rekindle.common.process.ExitCode;
import dev.rekindle.drill.check.DamageResult;
import dev.rekindle.drill.check.DrillReport;
import dev.rekindle.drill.check.DrillStepResult;
import dev.rekindle.drill.check.DrillVerdict;
import dev.rekindle.drill.check.Fact;
import dev.rekindle.drill.check.HtmlReport;
import java.io.StringReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;

class ReportsTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    @Test
    void reportWithoutStepsFails() {
        var empty = new DrillReport(
                "nothing", Instant.EPOCH, SECOND, List.of(), List.of(), List.of(), List.of(), List.of());

        assertThat(empty.verified()).isFalse();
        assertThat(empty.exitCode()).isEqualTo(ExitCode.SNAPSHOT);
    }

    @Test
    void acceptedForgeryFailsDrill() {
        var accepted =
                new DamageResult("a forgery", "the manifest", DrillVerdict.FAILED, "", "it was accepted", SECOND);
        var report = new DrillReport(
                "x",
                Instant.EPOCH,
                SECOND,
                List.of(proved("etcd runs")),
                List.of(accepted),
                List.of(),
                List.of(),
                List.of());

        assertThat(report.verified()).isFalse();
        assertThat(report.exitCode()).isEqualTo(ExitCode.SNAPSHOT);
        assertThat(HtmlReport.html(report)).contains("Not proved").contains("not refused");
    }

    @Test
    void htmlIsSelfContainedAndEscaped() {
        var step = new DrillStepResult(
                "a <script>alert(1)</script> & \"more\"",
                DrillVerdict.PROVED,
                SECOND,
                List.of(new Fact("key", "'<b>'")),
                "",
                ExitCode.DONE);
        var report = new DrillReport(
                "<i>",
                Instant.EPOCH,
                SECOND,
                List.of(step),
                List.of(),
                List.of(),
                List.of(new Fact("sha256", "ab")),
                List.of("skipped <b>"));

        String page = HtmlReport.html(report);

        assertThat(page)
                .contains("a &lt;script&gt;alert(1)&lt;/script&gt; &amp; &quot;more&quot;")
                .contains("&#39;&lt;b&gt;&#39;", "skipped &lt;b&gt;")
                .doesNotContain("<script", "<i>&", "src=", "href=", "url(", "@import");
    }

    @Test
    void junitCountsFailedAndUnreachedSteps() throws Exception {
        var failed = new DrillStepResult(
                "HashKV is equal",
                DrillVerdict.FAILED,
                SECOND,
                List.of(),
                "expected 1\u0000, found 2",
                ExitCode.SNAPSHOT);
        var report = new DrillReport(
                "x",
                Instant.EPOCH,
                SECOND,
                List.of(proved("etcd runs"), failed, DrillStepResult.notReached("it takes writes")),
                List.of(new DamageResult(
                        "an empty file", "alone", DrillVerdict.PROVED, "SnapshotCorrupt", "m", SECOND)),
                List.of(),
                List.of(),
                List.of());

        Document xml = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(JunitReport.xml(report))));
        Element suite = xml.getDocumentElement();

        assertThat(suite.getAttribute("tests")).isEqualTo("4");
        assertThat(suite.getAttribute("failures")).isEqualTo("1");
        assertThat(suite.getAttribute("errors")).isEqualTo("1");
        assertThat(((Element) suite.getElementsByTagName("failure").item(0)).getAttribute("message"))
                .isEqualTo("expected 1\uFFFD, found 2");
    }

    private static DrillStepResult proved(String claim) {
        return new DrillStepResult(claim, DrillVerdict.PROVED, SECOND, List.of(), "", ExitCode.DONE);
    }
}
