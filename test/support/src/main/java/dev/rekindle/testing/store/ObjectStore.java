package dev.rekindle.testing.store;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Injects an empty {@link S3Bucket}, {@link GcsBucket} or temporary directory ({@code Path}). All tests in the JVM
 * share the server, whose log is printed on failure.
 *
 * <pre>{@code
 * @Test
 * void keepsWhatItIsGiven(@ObjectStore(StoreServer.MINIO) S3Bucket bucket) {
 *     bucket.server().requests().put(bucket.name(), "key", bytes);
 * }
 * }</pre>
 */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ExtendWith(ObjectStoreExtension.class)
public @interface ObjectStore {
    /** Which server, and with it the type of the parameter. */
    StoreServer value();

    /** The bucket's options; none for a directory. */
    BucketOption[] options() default {};
}
