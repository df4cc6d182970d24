package dev.rekindle.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Puts an integration test into the core, which a plain {@code hack/test} runs. The core has one test for each feature and
 * for each way to lose data. It can use only the tools of {@code hack/tools core}.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Tag("core")
public @interface Core {}
