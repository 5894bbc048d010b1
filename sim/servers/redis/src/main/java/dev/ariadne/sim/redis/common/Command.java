package dev.ariadne.sim.redis.common;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One request to the server.
 *
 * @param bytes the request as the client sent it
 * @param words the name and the arguments, with one character for each byte; empty for a blank line or a malformed request
 */
@SuppressWarnings("ArrayRecordComponent") // commands are never compared
public record Command(byte[] bytes, List<String> words) {
    private static final int WORDS_SHOWN = 12;
    private static final int DIGEST_CHARS_SHOWN = 8;

    public static Command of(String... texts) {
        List<String> words = new ArrayList<>();
        StringBuilder request = new StringBuilder("*" + texts.length + "\r\n");
        for (String text : texts) {
            String word = new String(text.getBytes(UTF_8), ISO_8859_1);
            words.add(word);
            request.append('$')
                    .append(word.length())
                    .append("\r\n")
                    .append(word)
                    .append("\r\n");
        }
        return new Command(request.toString().getBytes(ISO_8859_1), words);
    }

    /** Returns the command's name in upper case. */
    public String name() {
        return keyword(0);
    }

    /** Returns a word in upper case, or an empty string if the command is shorter. */
    public String keyword(int index) {
        return word(index).toUpperCase(Locale.ROOT);
    }

    /** Returns a word, or an empty string if the command is shorter. */
    public String word(int index) {
        return index < words.size() ? words.get(index) : "";
    }

    /** Returns the index of an option such as NX, searching from the given index, or -1. */
    public int indexOf(String option, int from) {
        for (int i = from; i < words.size(); i++) {
            if (words.get(i).equalsIgnoreCase(option)) {
                return i;
            }
        }
        return -1;
    }

    public boolean isScript() {
        return name().startsWith("EVAL") || name().startsWith("FCALL");
    }

    /** Returns one short line in the syntax of redis-cli. */
    @Override
    public String toString() {
        if (words.isEmpty()) {
            return "(not a command)";
        }
        List<String> shown = new ArrayList<>(List.of(Display.word(name())));
        for (int i = 1; i < Math.min(words.size(), WORDS_SHOWN); i++) {
            String word = words.get(i);
            if (i == 1 && name().startsWith("EVALSHA") && word.length() > DIGEST_CHARS_SHOWN) {
                word = word.substring(0, DIGEST_CHARS_SHOWN) + "...";
            } else if (i == 1 && isScript()) {
                word = word.strip().replaceAll("\\s+", " ");
            }
            shown.add(Display.word(word));
        }
        if (words.size() > WORDS_SHOWN) {
            shown.add("(and " + (words.size() - WORDS_SHOWN) + " more)");
        }
        return String.join(" ", shown);
    }
}
