package dev.rekindle.localize.source;

import java.nio.ByteBuffer;

/** Collects one range. Keeps the bytes received before a connection broke, so that the retry requests only the rest. */
final class RangeSink implements ByteSink {
    private final ByteBuffer target;
    private final int start;

    /** Fills {@code target} from its position to its limit. */
    RangeSink(ByteBuffer target) {
        this.target = target;
        this.start = target.position();
    }

    @Override
    public void accept(ByteBuffer bytes) throws TransientDownloadException {
        if (bytes.remaining() > target.remaining()) {
            throw new TransientDownloadException("received more bytes than announced");
        }
        target.put(bytes);
    }

    int received() {
        return target.position() - start;
    }

    boolean isComplete() {
        return !target.hasRemaining();
    }
}
