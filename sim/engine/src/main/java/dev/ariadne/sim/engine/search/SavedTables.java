package dev.ariadne.sim.engine.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.hash.Hashing;
import dev.ariadne.sim.schedule.Step;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The rows of text in which a job passes its coverage to the next job. One checksum covers all rows, because a missing row could hide a gap. */
final class SavedTables {
    private static final String ROW = "row ";

    private final Map<String, Set<List<String>>> tables = new TreeMap<>();

    /** Reads the lines of {@link #text}, and ignores other lines. The result is empty if any row is corrupted. */
    static SavedTables parse(List<String> lines) {
        SavedTables saved = new SavedTables();
        List<String> rows = lines.stream().filter(line -> line.startsWith(ROW)).toList();
        for (String row : lines.contains(checksumOf(rows)) ? rows : List.<String>of()) {
            List<String> fields = Splitter.on(' ')
                    .splitToStream(row)
                    .map(field -> URLDecoder.decode(field, UTF_8))
                    .toList();
            saved.add(fields.get(1), fields.subList(2, fields.size()));
        }
        return saved;
    }

    void add(String table, List<?> fields) {
        tables.computeIfAbsent(table, any -> new LinkedHashSet<>())
                .add(fields.stream().map(Object::toString).toList());
    }

    void addAll(SavedTables other, Predicate<String> selection) {
        other.tables.keySet().stream()
                .filter(selection)
                .forEach(table -> other.rows(table).forEach(row -> add(table, row)));
    }

    Set<List<String>> rows(String table) {
        return tables.getOrDefault(table, Collections.emptySet());
    }

    /** Returns the number in a table with a single field, or 0 if there is no such table. */
    long number(String table) {
        return rows(table).stream()
                .mapToLong(row -> Long.parseLong(row.get(0)))
                .max()
                .orElse(0);
    }

    String text() {
        List<String> rows = new ArrayList<>();
        tables.forEach((table, all) -> all.forEach(row -> rows.add(row.stream()
                .map(field -> URLEncoder.encode(field, UTF_8))
                .collect(Collectors.joining(" ", ROW + table + " ", "")))));
        return String.join("\n", rows) + "\n" + checksumOf(rows) + "\n";
    }

    private static String checksumOf(List<String> rows) {
        return "checksum " + Hashing.farmHashFingerprint64().hashUnencodedChars(String.join("\n", rows));
    }

    static String fieldOf(StackTraceElement frame) {
        return String.join(
                "\t",
                frame.getClassName(),
                frame.getMethodName(),
                Strings.nullToEmpty(frame.getFileName()),
                Integer.toString(frame.getLineNumber()));
    }

    static StackTraceElement frameOf(String field) {
        List<String> parts = Splitter.on('\t').splitToList(field);
        return new StackTraceElement(
                parts.get(0), parts.get(1), Strings.emptyToNull(parts.get(2)), Integer.parseInt(parts.get(3)));
    }

    static String fieldOf(Step step) {
        return step.id() + "\n" + step.isDisk() + "\n" + step.code()
                + step.lines().stream().map(line -> "\n" + fieldOf(line)).collect(Collectors.joining());
    }

    static Step stepOf(String field) {
        List<String> parts = Splitter.on('\n').splitToList(field);
        List<StackTraceElement> lines =
                parts.stream().skip(3).map(SavedTables::frameOf).toList();
        return new Step(parts.get(0), lines, Boolean.parseBoolean(parts.get(1)), Long.parseLong(parts.get(2)));
    }
}
