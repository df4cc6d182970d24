package dev.rekindle.common.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Year;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LocalZoneTest {
    private static final Year YEAR = Year.of(2026);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CET-1CEST,M3.5.0,M10.5.0/3            | Europe/Berlin
            EST5EDT,M3.2.0/2:00:00,M11.1.0        | America/New_York
            IST-1GMT0,M10.5.0,M3.5.0/1            | Europe/Dublin
            IST-2IDT,M3.4.4/26,M10.5.0            | Asia/Jerusalem
            NST3:30NDT,M3.2.0,M11.1.0             | America/St_Johns
            <+1030>-10:30<+11>-11,M10.1.0,M4.1.0  | Australia/Lord_Howe
            """)
    void followsARuleAlsoAtTheEndOfAZoneFile(String rule, ZoneId expected, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("localtime"), "TZif2\0\n\0\n" + rule + "\n");

        for (String tz : List.of(rule, file.toString(), ":" + file)) {
            ZoneId zone = LocalZone.of(tz, YEAR).orElseThrow();
            for (int day = 1; day <= YEAR.length(); day++) {
                assertThat(YEAR.atDay(day).atStartOfDay(zone))
                        .as(tz)
                        .isEqualTo(YEAR.atDay(day).atStartOfDay(expected));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"JST-9", "/no/such/file", "/", "A1B,M13.1.0,M1.1.0", "A999B,M3.1.0,M4.1.0"})
    void leavesAllElseToTheJdk(String tz) {
        assertThat(LocalZone.of(tz, YEAR)).isEmpty();
    }
}
