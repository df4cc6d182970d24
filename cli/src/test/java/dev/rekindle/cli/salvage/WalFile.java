package dev.rekindle.cli.salvage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/** Finds and damages the records of an undamaged WAL file, without the code under test. */
record WalFile(Path path) {
    private static final int ENTRY = 2;
    private static final int STATE = 3;
    private static final int SNAPSHOT = 5;

    /** One record, from its length field to the end of its padding. */
    record Frame(int start, int end, long type, String data) {
        boolean isEntry() {
            return type == ENTRY;
        }

        long term() {
            return Proto.of(data).number(2);
        }

        long index() {
            return Proto.of(data).number(3);
        }
    }

    /** Returns the last file of a member's WAL. */
    static WalFile of(Path dataDir) throws IOException {
        return new WalFile(all(dataDir).getLast());
    }

    static List<Path> all(Path dataDir) throws IOException {
        return DataDirs.files(dataDir.resolve("member/wal"), ".wal");
    }

    /** Returns the file without most of the 64 MB of zeros that etcd preallocates. */
    byte[] read() throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            ByteBuffer all =
                    file.map(FileChannel.MapMode.READ_ONLY, 0, file.size()).order(ByteOrder.LITTLE_ENDIAN);
            int end = 0;
            while (end + 8 <= all.limit() && all.getLong(end) != 0) {
                end += 8 + (all.getInt(end) + 7) / 8 * 8;
            }
            byte[] bytes = new byte[Math.min(all.limit(), (end / DataDirs.PAGE + 3) * DataDirs.PAGE)];
            all.get(bytes);
            return bytes;
        }
    }

    List<Frame> frames() throws IOException {
        ByteBuffer all = ByteBuffer.wrap(read()).order(ByteOrder.LITTLE_ENDIAN);
        var frames = new ArrayList<Frame>();
        for (int at = 0;
                at + 8 <= all.limit() && all.getLong(at) != 0;
                at = frames.getLast().end()) {
            int length = all.getInt(at);
            Proto record = Proto.of(new String(all.array(), at + 8, length, ISO_8859_1));
            frames.add(new Frame(at, at + 8 + (length + 7) / 8 * 8, record.number(1), record.text(3)));
        }
        return frames;
    }

    List<Frame> entries() throws IOException {
        return frames().stream().filter(Frame::isEntry).toList();
    }

    /** Returns the first entry that has this text. */
    Frame entryWith(String text) throws IOException {
        return entries().stream()
                .filter(entry -> entry.data().contains(text))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no entry of " + path + " has " + text));
    }

    boolean contains(String text) {
        try {
            return new String(read(), ISO_8859_1).contains(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    long commitIndex() throws IOException {
        return last(STATE).number(3);
    }

    long snapshotIndex() throws IOException {
        return last(SNAPSHOT).number(1);
    }

    private Proto last(int type) throws IOException {
        return Proto.of(frames().stream()
                .filter(frame -> frame.type() == type)
                .toList()
                .getLast()
                .data());
    }

    void zero(Frame frame) throws IOException {
        zero(frame.start(), frame.end());
    }

    void zero(int from, int to) throws IOException {
        DataDirs.overwrite(path, from, new byte[to - from]);
    }

    /** Zeroes everything from this offset on, as if it had never been written. */
    void loseFrom(int offset) throws IOException {
        zero(offset, (int) Files.size(path));
    }

    /** Appends a request as the next entry, with a valid checksum. Only for the first file of a WAL. */
    Frame append(String request) throws IOException {
        List<Frame> frames = frames();
        Frame last = entries().getLast();
        String entry = Proto.field(1, 0)
                + Proto.field(2, last.term())
                + Proto.field(3, last.index() + 1)
                + Proto.field(4, request);
        var crc = new CRC32C();
        frames.forEach(frame -> crc.update(Clients.bytes(frame.data())));
        crc.update(Clients.bytes(entry));
        byte[] record = Clients.bytes(Proto.field(1, ENTRY) + Proto.field(2, crc.getValue()) + Proto.field(3, entry));
        int padding = -record.length & 7;
        ByteBuffer frame = ByteBuffer.allocate(8 + record.length + padding).order(ByteOrder.LITTLE_ENDIAN);
        frame.putLong(record.length | (padding == 0 ? 0 : (0x80L | padding) << 56))
                .put(record);
        int start = frames.getLast().end();
        DataDirs.overwrite(path, start, frame.array());
        return new Frame(start, start + frame.capacity(), ENTRY, entry);
    }
}
