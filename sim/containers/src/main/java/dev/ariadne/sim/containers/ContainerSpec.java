package dev.ariadne.sim.containers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The configuration of a container.
 *
 * @param command the arguments that follow the image's entry point
 * @param files the contents of the files that were copied or mounted into the container, by absolute path
 */
public record ContainerSpec(List<String> command, Map<String, String> environment, Map<String, String> files) {
    /** Splits a command into its options, without the program's name and the options' prefix. */
    List<String> options(String program, String prefix) {
        String line = String.join(" ", command).replaceFirst("^" + program + "( |$)", "");
        ServerKind.require(
                line.isEmpty() || line.startsWith("-"),
                "The command '" + String.join(" ", command) + "' is not supported.");
        return Pattern.compile(prefix)
                .splitAsStream(line)
                .filter(option -> !option.isEmpty())
                .toList();
    }

    /** Returns the scripts that initialize a database, in the order of their names. */
    List<String> sqlScripts() {
        List<String> scripts = new ArrayList<>();
        new TreeMap<>(files).forEach((path, script) -> {
            if (path.startsWith(ServerKind.INIT_SCRIPTS)) {
                ServerKind.require(
                        !path.matches(".*\\.(sh|sql\\.\\w+)"),
                        "Only plain SQL can initialize the database, not " + path + ".");
                if (path.endsWith(".sql")) {
                    scripts.add(script);
                }
            }
        });
        return scripts;
    }

    /** Returns a string literal that is valid in MySQL and in MongoDB's JSON. */
    static String quote(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
