package dev.ariadne.scenarios.lab.bench;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Named benchmark results, which can be compared with earlier results that were saved in a file. Each line of the file
 * has a name, a tab and a value.
 */
final class Figures {
    private final Map<String, Double> all = new LinkedHashMap<>();

    void add(String name, double figure) {
        all.put(name, figure);
    }

    /** Saves the results if the file does not exist. Otherwise, prints how they differ from the results in the file. */
    void compare(Path file, PrintWriter out) throws IOException {
        if (Files.exists(file)) {
            print(read(file), file, out);
        } else {
            List<String> lines = new ArrayList<>();
            all.forEach((name, figure) -> lines.add(name + "\t" + figure));
            Files.write(file, lines);
            out.println("\nsaved in " + file + " as the baseline for later runs");
        }
    }

    private static Map<String, Double> read(Path file) throws IOException {
        Map<String, Double> kept = new LinkedHashMap<>();
        for (String line : Files.readAllLines(file)) {
            int tab = line.indexOf('\t');
            String name = line.substring(0, Math.max(0, tab));
            try {
                kept.put(name, Double.valueOf(line.substring(tab + 1)));
            } catch (NumberFormatException e) {
                throw new IOException(file + " contains a line that is not a benchmark result: " + line, e);
            }
        }
        return kept;
    }

    private void print(Map<String, Double> before, Path file, PrintWriter out) {
        out.printf(Locale.ROOT, "%n%-40s %14s %14s %8s%n", "compared with " + file, "before", "now", "change");
        all.forEach((name, now) -> {
            Double then = before.get(name);
            if (then != null) {
                out.printf(Locale.ROOT, "%-40s %,14.1f %,14.1f %+7.1f%%%n", name, then, now, 100 * (now - then) / then);
            }
        });
    }
}
