package dev.ariadne.sim.containers;

import java.util.ArrayList;
import java.util.List;

/** Splits a line into words, with the quotes and backslashes of a POSIX shell. It expands nothing. */
public final class ShellWords {
    private ShellWords() {}

    /** @throws IllegalArgumentException if a quote is not closed */
    public static List<String> split(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean isInWord = false;
        char quote = 0;
        for (int index = 0; index < line.length(); index++) {
            char next = line.charAt(index);
            if (quote == 0 && Character.isWhitespace(next)) {
                if (isInWord) {
                    words.add(word.toString());
                    word.setLength(0);
                }
                isInWord = false;
                continue;
            }
            isInWord = true;
            boolean escapes = next == '\\'
                    && index + 1 < line.length()
                    && (quote == 0 || (quote == '"' && "\"\\$`".indexOf(line.charAt(index + 1)) >= 0));
            if (escapes) {
                word.append(line.charAt(++index));
            } else if (quote == 0 && (next == '"' || next == '\'')) {
                quote = next;
            } else if (quote != 0 && next == quote) {
                quote = 0;
            } else {
                word.append(next);
            }
        }
        Configuration.require(quote == 0, "A quote is not closed in: " + line);
        if (isInWord) {
            words.add(word.toString());
        }
        return words;
    }
}
