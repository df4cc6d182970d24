package dev.rekindle.cli.terminal;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A list of names and values, printed with the values aligned. */
public final class KeyValueList {
    private final List<String> names = new ArrayList<>();
    private final List<String> values = new ArrayList<>();

    public KeyValueList add(String name, Object value) {
        names.add(name);
        values.add(String.valueOf(value));
        return this;
    }

    public void print(TextOutput out) throws IOException {
        int width = names.stream().mapToInt(String::length).max().orElse(0) + 2;
        for (int i = 0; i < names.size(); i++) {
            out.line((names.get(i) + " ".repeat(width - names.get(i).length()) + values.get(i)).stripTrailing());
        }
    }
}
