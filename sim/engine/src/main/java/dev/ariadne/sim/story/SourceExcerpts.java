package dev.ariadne.sim.story;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dev.ariadne.sim.engine.cause.SourceFile;
import dev.ariadne.sim.text.Abbreviation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Collects the source text around the lines that a page names, such as {@code Ledger.java:21}. */
final class SourceExcerpts {
    /** The page's script uses the same pattern. */
    private static final Pattern PLACE = Pattern.compile("(?<![\\w$-])([\\w$-]+\\.[a-z]+):(\\d{1,7})\\b");

    private static final int CONTEXT_LINES = 3;
    private static final int PLACES_MAX = 500;
    private static final int LINE_CHARS_MAX = 200;

    private final SourceFile.Finder finder;

    /** The classes of the known stack frames, both by file name and by file name with line. A text does not name the class. */
    private final SetMultimap<String, String> classes = LinkedHashMultimap.create();

    private final Map<String, String> pathsByPlace = new LinkedHashMap<>();
    private final Map<String, Map<Integer, String>> linesByPath = new LinkedHashMap<>();

    SourceExcerpts(SourceFile.Finder finder) {
        this.finder = finder;
    }

    /** Registers the class of a frame. Call it for all frames before {@link #addPlacesOf}. */
    void addFrame(StackTraceElement frame) {
        String file = frame.getFileName();
        if (file != null) {
            classes.put(file, frame.getClassName());
            classes.put(file + ":" + frame.getLineNumber(), frame.getClassName());
        }
    }

    /** Adds an excerpt for each line that a text names, until the limit is reached. */
    void addPlacesOf(String text) {
        if (!classes.isEmpty() && pathsByPlace.size() < PLACES_MAX && text.indexOf(':') >= 0) {
            PLACE.matcher(text).results().forEach(place -> add(place.group(1), Integer.parseInt(place.group(2))));
        }
    }

    private void add(String fileName, int line) {
        String place = fileName + ":" + line;
        boolean isKnown = classes.containsKey(place);
        if (pathsByPlace.size() >= PLACES_MAX
                || pathsByPlace.containsKey(place)
                || !classes.containsKey(fileName)
                || (!isKnown && finder.isAmbiguous(fileName))) {
            return;
        }
        // If the classes come from different files with this name, an excerpt could come from the wrong file.
        List<Optional<SourceFile>> candidates = classes.get(isKnown ? place : fileName).stream()
                .map(className -> finder.find(className, fileName))
                .distinct()
                .toList();
        SourceFile file = candidates.size() == 1 ? candidates.get(0).orElse(null) : null;
        if (file == null || line < 1 || line > file.lines().size()) {
            return;
        }
        pathsByPlace.put(place, file.path());
        Map<Integer, String> lines = linesByPath.computeIfAbsent(file.path(), any -> new TreeMap<>());
        int last = Math.min(file.lines().size(), line + CONTEXT_LINES);
        for (int number = Math.max(1, line - CONTEXT_LINES); number <= last; number++) {
            String text = file.lines().get(number - 1).stripTrailing();
            lines.put(number, Abbreviation.start(text, LINE_CHARS_MAX + 1, "…"));
        }
    }

    Map<String, Object> json() {
        return ImmutableMap.of("context", CONTEXT_LINES, "places", pathsByPlace, "files", linesByPath);
    }
}
