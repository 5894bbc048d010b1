package dev.ariadne.scenarios.lab.planted;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import dev.ariadne.kvstore.cli.UsageException;
import dev.ariadne.scenarios.lab.planted.PlantedBugResult.First;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The results of the planted bugs for one commit. Each result is appended to a file when it is complete, so that an
 * hour-long measurement can be interrupted and resumed. Each line has tab-separated fields: the bug's name, the hash of
 * its change, the scenario, the number of seeds in a range, and the first failure of each range.
 */
final class BugResults {
    /**
     * The file of results, or null if the working tree has uncommitted changes. Such results are not saved, because no
     * commit identifies the code.
     */
    private final @Nullable Path file;

    /** The saved results, keyed by all fields of a line except the last. */
    private final Map<String, List<First>> kept = new TreeMap<>();

    private BugResults(@Nullable Path file) {
        this.file = file;
    }

    /** Returns empty results that are never saved. */
    static BugResults ofChangedTree() {
        return new BugResults(null);
    }

    /** @throws UsageException if the file exists and has another format */
    static BugResults of(Path folder, String commit) throws IOException {
        Path file = folder.resolve(commit + ".tsv");
        BugResults results = new BugResults(file);
        if (Files.exists(file)) {
            for (String line : Files.readAllLines(file)) {
                results.read(line);
            }
        }
        return results;
    }

    private void read(String line) {
        int end = line.lastIndexOf('\t');
        try {
            kept.put(
                    line.substring(0, end),
                    Splitter.on(' ')
                            .splitToStream(line.substring(end + 1))
                            .map(First::parse)
                            .toList());
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new UsageException(file + ": '" + line + "' is not a valid result: " + e.getMessage());
        }
    }

    /** Returns the saved result of a bug, or null if it has not been run with these parameters. */
    @Nullable
    PlantedBugResult find(PlantedBug bug, long seeds, int ranges) {
        List<First> firsts = kept.get(key(bug, seeds));
        return firsts == null || firsts.size() != ranges ? null : new PlantedBugResult(bug, seeds, firsts);
    }

    void add(PlantedBugResult caught) throws IOException {
        String key = key(caught.bug(), caught.seeds());
        kept.put(key, caught.ranges());
        if (file != null) {
            Files.createDirectories(file.toAbsolutePath().getParent());
            String line = key + '\t' + Joiner.on(' ').join(caught.ranges()) + '\n';
            Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }

    private static String key(PlantedBug bug, long seeds) {
        return Joiner.on('\t').join(bug.name(), bug.hash(), bug.scenario().text(), seeds);
    }
}
