package planted;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Finds the source lines of test programs that end with a comment such as {@code // cause: write}. */
public final class SourceLines {
    private SourceLines() {}

    /** Returns a marked line as a report names it, such as {@code Journal.java:19}. */
    public static String of(Class<?> program, String mark) {
        String file = program.getSimpleName() + ".java";
        try {
            List<String> lines = Files.readAllLines(
                    Path.of(System.getProperty("ariadne.top"), "sim/src/test/java", program.getPackageName(), file));
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i).endsWith("// cause: " + mark)) {
                    return file + ":" + (i + 1);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new IllegalArgumentException(file + " has no line marked " + mark);
    }
}
