package dev.rekindle.architecture;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The simple commands of a bash file, in the order of the text. Words lose their quotes, and a command substitution in a word becomes {@code $()}. */
final class ShellSource {
    static final String TOP_LEVEL = "";

    private static final Pattern BLANKS = Pattern.compile("(?:[ \\t]|\\\\\\n|#.*)+");
    private static final Pattern FUNCTION = Pattern.compile("([\\w-]+)\\(\\) \\{");
    private static final Pattern HERE_DOCUMENT = Pattern.compile("<<-?['\"]?(\\w+)['\"]?");
    private static final Pattern REDIRECTION = Pattern.compile("(?:\\d*|&|\\{\\w+})[<>]+&?(?![(<>]) *");
    private static final Pattern CASE_END = Pattern.compile(";;");
    private static final Pattern CASE_PATTERN = Pattern.compile("(?:\\s|#.*)*+(?!esac)[^)]*\\)");
    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)\\w+(\\[.*])?\\+?=.*");
    private static final Set<String> PREFIXES =
            Set.of("if", "then", "elif", "else", "while", "until", "do", "!", "exec", "time");

    private final String text;
    private final Map<String, List<List<String>>> blocks = new HashMap<>();
    private final Deque<String> openBlocks = new ArrayDeque<>(List.of(TOP_LEVEL));
    private final List<String> words = new ArrayList<>();
    private int at;

    ShellSource(String text) {
        this.text = text;
        readCommands();
        if (at < text.length() || openBlocks.size() != 1) {
            throw new IllegalArgumentException("cannot read the script near: " + text.substring(at - 40));
        }
    }

    /** Returns the commands of each function, and those of {@link #TOP_LEVEL}. */
    Map<String, List<List<String>>> blocks() {
        return blocks;
    }

    /** Returns every word, also those of assignments and arrays. */
    List<String> words() {
        return words;
    }

    /** Reads up to the end, or up to an unmatched closing parenthesis. */
    private void readCommands() {
        var command = new ArrayList<String>();
        String hereDocumentEnd = "";
        while (at < text.length()) {
            boolean inTest = command.contains("[[") && !command.contains("]]");
            if (skip(BLANKS)) {
                continue;
            }
            Matcher function = next(FUNCTION);
            Matcher hereDocument = next(HERE_DOCUMENT);
            if (inTest && "()|&<>\n".indexOf(text.charAt(at)) >= 0) {
                at++;
            } else if (function.lookingAt()) {
                openBlocks.push(function.group(1));
                at = function.end();
            } else if (hereDocument.lookingAt()) {
                hereDocumentEnd = "\n" + hereDocument.group(1) + "\n";
                at = hereDocument.end();
            } else if (skip(REDIRECTION)) {
                readWord();
            } else if (skip(CASE_END)) {
                finish(command);
                skip(CASE_PATTERN);
            } else if (text.charAt(at) == ')') {
                break;
            } else if (text.charAt(at) == '(') {
                readParentheses();
            } else if (";&|\n".indexOf(text.charAt(at)) >= 0) {
                finish(command);
                if (text.charAt(at) == '\n' && !hereDocumentEnd.isEmpty()) {
                    at = text.indexOf(hereDocumentEnd, at) + hereDocumentEnd.length() - 1;
                    hereDocumentEnd = "";
                }
                at++;
            } else {
                add(readWord(), command);
            }
        }
        finish(command);
    }

    private void add(String word, List<String> command) {
        if (word.equals("{")) {
            command.clear();
            openBlocks.push(openBlocks.element());
        } else if (!command.isEmpty()) {
            command.add(word);
            if (word.equals("in") && command.getFirst().equals("case")) {
                command.clear();
                skip(CASE_PATTERN);
            }
        } else if (word.equals("}")) {
            openBlocks.pop();
        } else if (!PREFIXES.contains(word) && !ASSIGNMENT.matcher(word).matches()) {
            command.add(word);
        }
    }

    private void finish(List<String> command) {
        if (!command.isEmpty()) {
            blocks.computeIfAbsent(openBlocks.element(), _ -> new ArrayList<>()).add(List.copyOf(command));
        }
        command.clear();
    }

    private String readWord() {
        var word = new StringBuilder();
        boolean quoted = false;
        int braces = 0;
        while (at < text.length()) {
            char next = text.charAt(at);
            if (next == '\\') {
                word.append(text, at, at + 2);
                at += 2;
            } else if (next == '\'' && !quoted) {
                int end = text.indexOf('\'', at + 1);
                word.append(text, at + 1, end);
                at = end + 1;
            } else if (next == '"') {
                quoted = !quoted;
                at++;
            } else if (text.startsWith("$(", at)
                    || (!quoted && text.startsWith("(", at + 1) && "<>".indexOf(next) >= 0)) {
                at++;
                readParentheses();
                word.append("$()");
            } else if (!quoted && text.startsWith("=(", at)) {
                readArray();
                word.append('=');
            } else if (!quoted && braces == 0 && " \t\n;&|()<>".indexOf(next) >= 0) {
                break;
            } else {
                braces += text.startsWith("${", at) ? 1 : next == '}' && braces > 0 ? -1 : 0;
                word.append(text.charAt(at++));
            }
        }
        words.add(word.toString());
        return word.toString();
    }

    private void readParentheses() {
        if (text.startsWith("((", at)) {
            skipArithmetic();
            return;
        }
        at++;
        readCommands();
        at++;
    }

    private void skipArithmetic() {
        int depth = 0;
        do {
            char next = text.charAt(at++);
            depth += next == '(' ? 1 : next == ')' ? -1 : 0;
        } while (depth > 0);
    }

    private void readArray() {
        at += 2;
        while (text.charAt(at) != ')') {
            if (text.charAt(at) == '\n') {
                at++;
            } else if (!skip(BLANKS)) {
                readWord();
            }
        }
        at++;
    }

    private Matcher next(Pattern pattern) {
        return pattern.matcher(text).region(at, text.length());
    }

    private boolean skip(Pattern pattern) {
        Matcher matcher = next(pattern);
        boolean found = matcher.lookingAt();
        at = found ? matcher.end() : at;
        return found;
    }
}
