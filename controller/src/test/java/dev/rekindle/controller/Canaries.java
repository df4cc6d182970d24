package dev.rekindle.controller;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Named secrets to search for in output, also in Base64. */
final class Canaries {
    private final Map<String, String> secrets = new TreeMap<>();

    Canaries add(String name, String secret) {
        secrets.put(name, secret);
        secrets.put(name + " in Base64", Base64.getEncoder().encodeToString(secret.getBytes(StandardCharsets.UTF_8)));
        return this;
    }

    /** Returns the name and place of each secret found, but never its value. */
    Set<String> in(Map<String, String> texts) {
        var found = new TreeSet<String>();
        texts.forEach((place, text) -> secrets.forEach((name, secret) -> {
            if (text.contains(secret)) {
                found.add(name + " in " + place);
            }
        }));
        return found;
    }

    int size() {
        return secrets.size() / 2;
    }

    /** Lines of a key without its armour, which could be broken anywhere. */
    static List<String> linesOf(String pem) {
        return pem.lines().filter(line -> !line.startsWith("-----")).toList();
    }
}
