package dev.rekindle.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks slow tests of which a plain {@code hack/test} runs a share, chosen by the commit. {@code hack/soak} runs all of
 * them, with every case of a {@link Sample}. Maven, an IDE and {@code hack/test SomeIT} run every method.
 *
 * <p>A method's annotation overrides that of its class.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@Tag("sampled")
public @interface Sampled {
    /** The number of commits in which each method runs once. With 1 it always runs, and may sample its own cases. */
    int oneIn();
}
