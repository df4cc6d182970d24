package dev.rekindle.testing.store;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Tests the servers that only {@code hack/soak} needs. */
@Tag("soak")
class OtherS3ServersIT extends S3ServerContract {

    static Stream<S3Server> servers() {
        return Stream.of(VersityGw.shared(), SeaweedFs.shared());
    }
}
