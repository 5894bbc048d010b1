package dev.ariadne.sim.story;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Abbreviates warnings for reports. Warnings whose first lines differ only in numbers, such as those of threads, count as duplicates. */
public final class Warnings {
    private static final int SHOWN_MAX = 5;
    private static final int LINES_MAX = 3;
    private static final int LINE_LENGTH_MAX = 400;
    private static final Pattern NUMBERS = Pattern.compile("@\\p{XDigit}+|\\d+");

    private Warnings() {}

    /** Returns the first few distinct warnings of a run. */
    public static List<String> ofRun(List<String> warnings) {
        Map<String, List<String>> kinds = kinds(warnings);
        List<String> lines = new ArrayList<>();
        kinds.values()
                .forEach(same -> lines.add((same.size() == 1 ? "warning: " : "warning (" + same.size() + " times): ")
                        + abbreviate(same.get(0))));
        return limit(lines);
    }

    /** Returns the first few distinct warnings of a batch, each with the first seed that shows it. */
    public static List<String> ofSeeds(Map<Long, List<String>> warningsBySeed) {
        Map<String, String> examples = new LinkedHashMap<>();
        Map<String, List<Long>> seeds = new LinkedHashMap<>();
        warningsBySeed.forEach((seed, warnings) -> kinds(warnings).forEach((kind, same) -> {
            examples.putIfAbsent(kind, same.get(0));
            seeds.computeIfAbsent(kind, any -> new ArrayList<>()).add(seed);
        }));
        List<String> lines = new ArrayList<>();
        seeds.forEach(
                (kind, all) -> lines.add(ofRuns("seed " + all.get(0), all.size(), examples.getOrDefault(kind, kind))));
        return limit(lines);
    }

    /** Returns a warning that the given number of runs have had, with the name of the first one. */
    public static String ofRuns(String first, int runs, String warning) {
        return "warning (" + first + (runs == 1 ? "" : " and " + (runs - 1) + " more") + "): " + abbreviate(warning);
    }

    private static Map<String, List<String>> kinds(List<String> warnings) {
        Map<String, List<String>> kinds = new LinkedHashMap<>();
        for (String warning : warnings) {
            String kind =
                    NUMBERS.matcher(warning.lines().findFirst().orElse("")).replaceAll("#");
            kinds.computeIfAbsent(kind, any -> new ArrayList<>()).add(warning);
        }
        return kinds;
    }

    private static String abbreviate(String warning) {
        List<String> lines = warning.lines()
                .limit(LINES_MAX)
                .map(String::strip)
                .map(line -> line.length() > LINE_LENGTH_MAX ? line.substring(0, LINE_LENGTH_MAX) + "…" : line)
                .toList();
        return String.join("\n    ", lines) + (warning.lines().count() > LINES_MAX ? " …" : "");
    }

    private static List<String> limit(List<String> lines) {
        if (lines.size() <= SHOWN_MAX) {
            return lines;
        }
        List<String> shown = new ArrayList<>(lines.subList(0, SHOWN_MAX));
        shown.add("more warnings: " + (lines.size() - SHOWN_MAX) + " (Sim.warnings() returns them all)");
        return shown;
    }
}
