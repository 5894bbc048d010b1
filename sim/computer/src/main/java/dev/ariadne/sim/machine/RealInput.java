package dev.ariadne.sim.machine;

import java.nio.file.Path;
import org.jetbrains.annotations.ApiStatus.Internal;

/** A real file or folder on which the result of a run depends. */
@Internal
public record RealInput(Extent extent, Path path) {
    /** The part of the input that matters. */
    public enum Extent {
        /** The bytes of a file, or only the existence of a folder. */
        ENTRY,
        /** The bytes of a file, or the names in a folder. */
        LISTING,
        /** The bytes of a file, or all files below a folder. */
        TREE
    }
}
