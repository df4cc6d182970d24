package dev.rekindle.node;

import dev.rekindle.node.controlplane.FileArchive;
import dev.rekindle.node.controlplane.Kubelet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node gets another name or address. Journals store it. IPv6 addresses have no brackets. */
record Move(String oldName, String newName, String oldAddress, String newAddress) {
    boolean changesName() {
        return !oldName.equals(newName);
    }

    boolean changesAddress() {
        return !oldAddress.equals(newAddress);
    }

    /**
     * Rewrites a node's files as text, so that hand edits and comments stay. The name changes only in the flags that have it,
     * because it may be a common word.
     *
     * @param needsOverride whether the kubelet has to be told its name
     */
    FileArchive apply(FileArchive files, boolean needsOverride) {
        return files.edited((path, text) -> {
            String renamed = withNewAddress(text);
            for (String before : List.of("--name=", "--hostname-override[= ]", "--initial-cluster=(?:\\S*,)?")) {
                renamed =
                        renamed.replaceAll("(" + before + ")" + Pattern.quote(oldName) + "(?![-.\\w])", "$1" + newName);
            }
            return needsOverride && path.equals(Kubelet.FLAGS_FILE)
                    ? renamed.replaceFirst("ARGS=\"", "$0--hostname-override=" + newName + " ")
                    : renamed;
        });
    }

    /** Replaces the whole address, and so not the start of 10.0.0.10 for 10.0.0.1. */
    String withNewAddress(String text) {
        String more = oldAddress.contains(":") ? "[.:]" : "\\.";
        return text.replaceAll(
                "(?<!\\w|\\w" + more + ")" + Pattern.quote(oldAddress) + "(?!\\w|" + more + "\\w)",
                Matcher.quoteReplacement(newAddress));
    }
}
