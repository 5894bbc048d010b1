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
         * Returns the source from which a class was compiled, or nothing if that is not certain.
         *
         * @param fileName the name of the source file, without a directory
         */
        Optional<SourceFile> find(String className, String fileName);

        /** Returns whether the user's code has files with this name in several packages. */
        default boolean isAmbiguous(String fileName) {
            return false;
        }
    }
}
