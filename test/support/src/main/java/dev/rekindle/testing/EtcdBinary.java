package dev.rekindle.testing;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Injects a real etcd. An {@link EtcdProcess} parameter gets its own running member, which is stopped after the test
 * (after the class for {@code @BeforeAll}) and prints its log on failure. An {@link EtcdBinaries} parameter gets the
 * binaries.
 *
 * <pre>{@code
 * @Test
 * void keepsWhatItIsGiven(@EtcdBinary EtcdProcess etcd) {
 *     etcd.api().put("k", "v");
 * }
 * }</pre>
 */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ExtendWith(EtcdBinaryExtension.class)
public @interface EtcdBinary {
    EtcdVersion value() default EtcdVersion.V3_6;
}
