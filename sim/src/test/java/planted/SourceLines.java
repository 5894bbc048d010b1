package planted;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Finds the source lines of test programs that end with a comment such as {@code // the write}. */
public final class SourceLines {
    private SourceLines() {}

    /** Returns the line that is marked as a cause, by a comment such as {@code // cause: write}. */
    public static String of(Class<?> program, String cause) {
        return place(program, "cause: " + cause);
    }

    /** Returns a line as a report names it, such as {@code Journal.java:19}. */
    public static String place(Class<?> program, String comment) {
        return program.getSimpleName() + ".java:" + line(program, comment);
    }

    public static int line(Class<?> program, String comment) {
        String file = program.getSimpleName() + ".java";
        try {
            List<String> lines = Files.readAllLines(
                    Path.of(System.getProperty("ariadne.top"), "sim/src/test/java", program.getPackageName(), file));
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i).endsWith("// " + comment)) {
                    return i + 1;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new IllegalArgumentException(file + " has no line with the comment " + comment);
    }
}
