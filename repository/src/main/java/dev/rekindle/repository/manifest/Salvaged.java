package dev.rekindle.repository.manifest;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Says how far a snapshot that was built from a data directory can be trusted.
 *
 * @param exactRevision the revision up to which the result is exact; 0 for none
 * @param complete false if the salvage stopped before the log's end without being asked to
 */
public record Salvaged(Label label, long exactRevision, boolean complete, List<String> notes) {

    /** What is known of the result. */
    public enum Label {
        EXACT,
        UNCONFIRMED,
        PARTIAL;

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static Label parse(String text) {
            return Arrays.stream(values())
                    .filter(label -> label.toString().equals(text))
                    .findFirst()
                    .orElseThrow(() -> new LaterFormatException(
                            "this version of rekindle reads exact, unconfirmed and partial; use a newer one"));
        }

        @JsonValue
        @Override
        public String toString() {
            return ManifestContent.kebabCase(this);
        }
    }

    public Salvaged {
        if (exactRevision < 0) {
            throw new IllegalArgumentException("salvage.exactRevision is negative");
        }
        notes = List.copyOf(notes);
    }

    /** Returns whether the label is exact. Other results are restored only by name. */
    public boolean isExact() {
        return label == Label.EXACT;
    }

    /** Describes the result for users. */
    public String describe() {
        String known = switch (label) {
            case EXACT -> " up to revision " + exactRevision;
            case UNCONFIRMED -> ": nothing confirms that its keys are those that etcd had";
            case PARTIAL -> ": keys may be missing, old or revived";
        };
        return "salvaged, " + label + known + (complete ? "" : "; the salvage stopped before the end of the WAL");
    }

    /** Returns the description, if the result may be wrong or lacks writes that nobody asked to leave out. */
    public Optional<String> warning() {
        return isExact() && complete ? Optional.empty() : Optional.of("it is " + describe());
    }

    /** Returns the line for a terminal: the warning, or else a note. */
    public String notice() {
        return (warning().isPresent() ? "warning" : "note") + ": it is " + describe();
    }
}
