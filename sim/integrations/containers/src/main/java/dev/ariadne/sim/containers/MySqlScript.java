package dev.ariadne.sim.containers;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a script into the statements that the program {@code mysql} would send. */
final class MySqlScript {
    /** Matches a string, a quoted name or a comment. The server executes the comments that begin with "!" or "M!", so they count as code. */
    private static final Pattern OPAQUE = Pattern.compile(
            "'(?:[^'\\\\]++|\\\\.)*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|`[^`]*+`|(?<comment>(?:#|--(?=\\s|$))[^\\n]*+|/\\*(?!M?!).*?\\*/)",
            Pattern.DOTALL);

    /** Matches the client's own commands, which can only stand where a statement begins. MariaDB's dumps begin with the last one. */
    private static final Pattern CLIENT_COMMAND = Pattern.compile(
            "(?i)(?:delimiter|\\\\d)[ \\t]+(?<delimiter>\\S+)[^\\n]*|(?:source|\\\\\\.)[ \\t]+(?<file>[^;\\r\\n]+);?"
                    + "|(?<use>use[ \\t]+(?:`[^`]+`|[\\w$]+))[ \\t]*(?=\\r?\\n|$)|--[^\\n]*|/\\*M?!999999\\\\-[^\\n]*");

    private final Function<String, String> files;
    private final List<String> statements = new ArrayList<>();
    private String delimiter = ";";

    private MySqlScript(Function<String, String> files) {
        this.files = files;
    }

    /** @param files reads the files that the command {@code source} names */
    static List<String> statements(String script, Function<String, String> files) {
        MySqlScript parser = new MySqlScript(files);
        parser.read(script, 0);
        return parser.statements;
    }

    private void read(String script, int depth) {
        Configuration.require(depth < 16, "A script includes itself with the command 'source'.");
        Matcher opaque = OPAQUE.matcher(script);
        Matcher command = CLIENT_COMMAND.matcher(script);
        int start = -1; // negative between statements
        for (int index = 0; index < script.length(); ) {
            char next = script.charAt(index);
            boolean isTerminator = script.startsWith("\\g", index) || script.startsWith("\\G", index);
            if (start < 0 && command.region(index, script.length()).lookingAt()) {
                perform(command, depth);
                index = command.end();
            } else if (isTerminator || script.startsWith(delimiter, index)) {
                if (start >= 0) {
                    statements.add(script.substring(start, index));
                }
                start = -1;
                index += isTerminator ? 2 : delimiter.length();
            } else if ("'\"`#-/".indexOf(next) >= 0
                    && opaque.region(index, script.length()).lookingAt()) {
                start = start < 0 && opaque.start("comment") < 0 ? index : start;
                index = opaque.end();
            } else {
                start = start < 0 && !Character.isWhitespace(next) ? index : start;
                index++;
            }
        }
        if (start >= 0) {
            statements.add(script.substring(start));
        }
    }

    private void perform(Matcher command, int depth) {
        if (command.group("delimiter") != null) {
            delimiter = command.group("delimiter").replaceFirst("^([\"'`])(.+)\\1$", "$2");
        } else if (command.group("file") != null) {
            read(files.apply(command.group("file").strip()), depth + 1);
        } else if (command.group("use") != null) {
            statements.add(command.group("use"));
        }
    }
}
