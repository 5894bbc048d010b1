package dev.ariadne.kvstore.cli;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares what a command does with the file or folder that an option or a parameter names, for {@link FileCheck}. A
 * path without this annotation counts as {@link Role#MAINTAINS}, so no other argument may name the same file.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.FIELD, ElementType.PARAMETER})
public @interface FileUse {
    Role value();

    /** The ways in which a command uses a path. */
    enum Role {
        /** Reads a file or a folder. In an argument of the type {@code String}, "-" means standard input. */
        READS,
        /** Writes a file, whose folder must exist. */
        WRITES_FILE,
        /** Writes a file, and creates its folder if necessary. */
        WRITES_FILE_AND_FOLDER,
        /** Writes files into a folder, which it creates if necessary. */
        WRITES_FOLDER,
        /** Reads and writes a path that it validates itself, such as a node's data directory. */
        MAINTAINS
    }
}
