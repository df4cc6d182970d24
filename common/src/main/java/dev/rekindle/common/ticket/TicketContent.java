package dev.rekindle.common.ticket;

import java.util.SortedMap;
import java.util.TreeMap;

/** Collects the files of a ticket. The values include secrets, so {@code toString} has only the names. Not thread-safe. */
public final class TicketContent {
    private final SortedMap<String, String> files = new TreeMap<>();

    public TicketContent put(TicketFile file, String value) {
        files.put(file.fileName(), value);
        return this;
    }

    public TicketContent put(TicketFile file, long value) {
        return put(file, String.valueOf(value));
    }

    public TicketContent putHeader(String name, String value) {
        files.put(TicketFile.HEADER_PREFIX + name, value);
        return this;
    }

    public TicketContent putAll(TicketContent other) {
        files.putAll(other.files);
        return this;
    }

    /** Returns a copy of the values, by file name. */
    public SortedMap<String, String> files() {
        return new TreeMap<>(files);
    }

    @Override
    public String toString() {
        return "Ticket" + files.keySet();
    }
}
