package dev.rekindle.controller.discovery;

import dev.rekindle.api.destination.DiscoveryReport;
import dev.rekindle.api.destination.DiscoveryReport.Note;
import dev.rekindle.controller.status.Sentences;
import java.util.ArrayList;
import java.util.List;

/** Collects why objects were skipped, up to the limit of the status. */
final class Notes {
    private final List<Note> notes = new ArrayList<>();

    void add(String where, String message) {
        if (notes.size() < DiscoveryReport.MOST_NOTES) {
            notes.add(new Note(Sentences.fitted(where), Sentences.fitted(message)));
        }
    }

    List<Note> all() {
        return List.copyOf(notes);
    }
}
