package dev.ariadne.checker.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Finds the history file in a Jepsen test directory, or in a Jepsen store of many tests. */
final class StoreDirectory {
    private static final List<String> HISTORIES =
            List.of("history.edn", "history.edn.gz", "history.jsonl", "history.json", "history.txt");

    /** The places to look for a history: the directory itself, and Jepsen's links to the most recent test. */
    private static final List<String> TESTS = List.of(".", "latest", "current");

    private StoreDirectory() {}

    /** Returns the history file in a directory, or {@code file} itself if it is not a directory. */
    static Path history(Path file) throws IOException {
        if (!Files.isDirectory(file)) {
            return file;
        }
        for (String test : TESTS) {
            for (String history : HISTORIES) {
                Path candidate = file.resolve(test).resolve(history).normalize();
                if (Files.isRegularFile(candidate)) {
                    return candidate;
                }
            }
        }
        throw new IOException("the directory has no history.edn; pass the file that contains the history");
    }
}
