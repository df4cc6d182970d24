package dev.rekindle.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.drill.check.DataCheck;
import dev.rekindle.source.failure.CommandFailedException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class CheckOptionsTest {
    @Test
    void keepsEveryCheckOfOneKey() throws CommandFailedException {
        assertThat(checks("--expect-value=a=x", "--expect-value=a=y=z"))
                .containsExactly(new DataCheck.Key("a", Optional.of("x")), new DataCheck.Key("a", Optional.of("y=z")));
    }

    @Test
    void allowsEqualsSignsInAPrefix() throws CommandFailedException {
        assertThat(checks("--expect-prefix=/a=b/", "--expect-prefix=/a=b/=3"))
                .containsExactly(new DataCheck.Prefix("/a=b/", 1), new DataCheck.Prefix("/a=b/", 3));
    }

    @Test
    void namesTheKeyOfAnInvalidExpression() {
        assertThatThrownBy(() -> checks("--expect-value=a=(")).hasMessageContaining("the expression for a is invalid");
    }

    private static List<DataCheck> checks(String... arguments) throws CommandFailedException {
        return CommandLine.populateCommand(new CheckOptions(), arguments).checks(true, "--from");
    }
}
