package dev.ariadne.sim.engine.cause;

import java.util.List;
import java.util.Optional;

/**
 * The text of a source file.
 *
 * @param path the path that a page shows
 */
public record SourceFile(String path, List<String> lines) {
    /** Finds the source files of stack frames. */
    public interface Finder {
        /**
         * @param packageName the package of a class, which is empty for the unnamed package
         * @param fileName the name of its source file, without a directory
         */
        Optional<SourceFile> find(String packageName, String fileName);
    }
}
