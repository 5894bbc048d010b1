package dev.ariadne.raft.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.conformance.Directive.Argument;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs scripts in the format of cockroachdb/datadriven.
 *
 * <p>A directive consists of a line {@code command arg key=value key=(v1, v2)}, input lines, a line {@code ----}, and
 * the expected output. A trailing backslash continues the first line. The output ends at the first blank line. If the
 * output starts with a second {@code ----}, it may contain blank lines and ends with two {@code ----} lines. Between
 * directives, blank lines and lines that start with {@code #} are skipped.
 */
final class DataDriven {
    private static final String SEPARATOR = "----";

    /** Executes the directives of one file, in order. */
    interface Handler {
        /** Returns the output of the directive. A missing final newline is added. */
        String handle(Directive directive) throws Exception;
    }

    private final String file;
    private final String[] lines;

    /** The next line to read. */
    private int next;

    private DataDriven(String file, String text) {
        this.file = file;
        lines = text.replace("\r\n", "\n").split("\n", -1);
    }

    /**
     * Parses the directives of a file.
     *
     * @throws IllegalArgumentException if the file is malformed; the message names the line
     */
    static List<Directive> parse(String file, String text) {
        DataDriven reader = new DataDriven(file, text);
        List<Directive> directives = new ArrayList<>();
        while (reader.skipToDirective()) {
            directives.add(reader.directive());
        }
        return directives;
    }

    /**
     * Runs a directive and compares its output with the expected output.
     *
     * @throws AssertionError if the output differs or the handler fails; the message has the position and the lines that differ
     */
    static void check(Directive directive, Handler handler) {
        String actual;
        try {
            actual = handler.handle(directive);
        } catch (Exception | AssertionError e) {
            throw new AssertionError(directive.position() + ": " + directive.command() + " failed: " + e, e);
        }
        if (!actual.isEmpty() && !actual.endsWith("\n")) {
            actual += "\n";
        }
        assertThat(actual.split("\n", -1))
                .as("%s: the output of %s", directive.position(), directive.command())
                .containsExactly(directive.expected().split("\n", -1));
    }

    private boolean skipToDirective() {
        while (next < lines.length
                && (lines[next].isBlank() || lines[next].strip().startsWith("#"))) {
            next++;
        }
        return next < lines.length;
    }

    private Directive directive() {
        int number = next + 1;
        StringBuilder first = new StringBuilder(lines[next++].strip());
        while (first.toString().endsWith("\\") && next < lines.length) {
            first.setCharAt(first.length() - 1, ' ');
            first.append(lines[next++].strip());
        }
        String position = file + ":" + number;
        List<String> words = split(first.toString(), ' ', position);
        words.removeIf(String::isEmpty);
        StringBuilder input = new StringBuilder();
        while (next < lines.length && !lines[next].equals(SEPARATOR)) {
            input.append(lines[next++]).append('\n');
        }
        if (next++ == lines.length) {
            throw new IllegalArgumentException(position + ": no ---- follows");
        }
        List<Argument> arguments =
                words.stream().skip(1).map(word -> argument(word, position)).toList();
        return new Directive(position, words.get(0), arguments, input.toString().strip(), expected(position));
    }

    private String expected(String position) {
        StringBuilder expected = new StringBuilder();
        if (next == lines.length || !lines[next].equals(SEPARATOR)) {
            while (next < lines.length && !lines[next].isBlank()) {
                expected.append(lines[next++]).append('\n');
            }
            return expected.toString();
        }
        next++;
        while (next + 1 < lines.length) {
            if (lines[next].equals(SEPARATOR) && lines[next + 1].equals(SEPARATOR)) {
                next += 2;
                return expected.toString();
            }
            expected.append(lines[next++]).append('\n');
        }
        throw new IllegalArgumentException(position + ": the output does not end with two lines ----");
    }

    private static Argument argument(String word, String position) {
        int equals = word.indexOf('=');
        if (equals < 0) {
            return new Argument(word, List.of());
        }
        String value = word.substring(equals + 1);
        List<String> values = List.of(value);
        if (value.startsWith("(") && value.endsWith(")")) {
            String list = value.substring(1, value.length() - 1).strip();
            values = list.isEmpty()
                    ? List.of()
                    : split(list, ',', position).stream().map(String::strip).toList();
        }
        return new Argument(word.substring(0, equals), values);
    }

    /** Splits the text at a separator, except within parentheses. */
    private static List<String> split(String text, char at, String position) {
        List<String> parts = new ArrayList<>();
        int depth = 0;
        int start = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            depth += c == '(' ? 1 : c == ')' ? -1 : 0;
            if (depth < 0) {
                break;
            }
            if (depth == 0 && c == at) {
                parts.add(text.substring(start, i));
                start = i + 1;
            }
        }
        if (depth != 0) {
            throw new IllegalArgumentException(position + ": parentheses do not match in " + text);
        }
        parts.add(text.substring(start));
        return parts;
    }
}
