package dev.rekindle.snapshot;

import static dev.rekindle.bbolt.BboltImage.bucket;
import static dev.rekindle.bbolt.BboltImage.entry;
import static dev.rekindle.bbolt.BboltImage.inline;
import static dev.rekindle.snapshot.SnapshotImage.PAGE_SIZE;
import static dev.rekindle.snapshot.SnapshotImage.keyValue;
import static dev.rekindle.snapshot.SnapshotImage.meta;
import static dev.rekindle.snapshot.SnapshotImage.rowKey;
import static dev.rekindle.snapshot.SnapshotImage.withTrailer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rekindle.bbolt.BboltImage;
import dev.rekindle.bbolt.PageLayout;
import dev.rekindle.bbolt.SnapshotCorruptException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.junit.jupiter.api.Test;

/** Tests that pages with overflow never see each other's bytes, although they reuse an array. */
class SpanningPagesTest {
    private static final int LIVE = 10;

    @Test
    void rejectsEntryThatOnlyAnEarlierLargerPageWouldComplete() {
        byte[] bytes = image().poke32(LIVE, PageLayout.PAGE_OVERFLOW, 1).bytes();

        assertThatThrownBy(() -> Scans.scan(withTrailer(bytes)))
                .isInstanceOfSatisfying(
                        SnapshotCorruptException.class,
                        damage -> assertThat(damage.kind()).isEqualTo(SnapshotCorruptException.Kind.ELEMENT_BOUNDS));
    }

    @Test
    void acceptsValueThatLooksLikeAPageWithOverflow() throws Exception {
        byte[] bytes = image().bytes();
        int inside = (LIVE + 1) * PAGE_SIZE;
        ByteBuffer.wrap(bytes)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(inside + PageLayout.PAGE_ID, LIVE + 1)
                .putShort(inside + PageLayout.PAGE_FLAGS, (short) PageLayout.FLAG_LEAF)
                .putInt(inside + PageLayout.PAGE_OVERFLOW, 1);

        assertThat(Scans.scan(withTrailer(bytes)).revision()).isEqualTo(2);
    }

    /** Returns a stale and a live leaf of five pages each, with the same row. */
    private static BboltImage image() {
        var row = entry(rowKey(2, 0), keyValue("k", 2, 2, 1, "v".repeat(4 * PAGE_SIZE), 0));
        return new BboltImage(PAGE_SIZE)
                .leaf(3, bucket("key", LIVE), inline("meta", meta(9, 1, 0, 0)))
                .leaf(4, row)
                .leaf(LIVE, row)
                .root(3);
    }
}
