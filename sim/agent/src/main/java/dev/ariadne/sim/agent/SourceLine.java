package dev.ariadne.sim.agent;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A line of the user's code. Rewritten code refers to a line by its {@link #index}, which differs between JVMs. */
public final class SourceLine {
    private static final Map<String, SourceLine> KNOWN = new HashMap<>();
    private static final Map<String, Integer> CLAUSES = new HashMap<>();
    private static final Map<Integer, String> CAUGHT_TYPES = new HashMap<>();
    private static int size;
    private static volatile SourceLine[] all = new SourceLine[1024];

    private final int index;
    private final StackTraceElement frame;
    private final SourceLine first;
    private volatile boolean isHandler;

    private SourceLine(int index, StackTraceElement frame, @Nullable SourceLine first) {
        this.index = index;
        this.frame = frame;
        this.first = first == null ? this : first;
    }

    /**
     * Returns the line for a frame. A class that is rewritten again gets the same lines.
     *
     * @param first the first line of the method, or null if this is that line
     */
    public static synchronized SourceLine of(StackTraceElement frame, @Nullable SourceLine first) {
        String key = frame + " " + (first == null ? frame : first.frame).getLineNumber();
        SourceLine line = KNOWN.get(key);
        if (line == null) {
            line = new SourceLine(size, frame, first);
            KNOWN.put(key, line);
            register(line);
        }
        return line;
    }

    private static int register(SourceLine line) {
        SourceLine[] lines = size < all.length ? all : Arrays.copyOf(all, 2 * all.length);
        lines[size] = line;
        all = lines;
        return size++;
    }

    /** Returns a further index of a line, which identifies its catch clause for the given type. */
    public static synchronized int indexOfClause(SourceLine line, String type) {
        String key = line.index + " " + type;
        Integer clause = CLAUSES.get(key);
        if (clause == null) {
            clause = register(line);
            CLAUSES.put(key, clause);
            CAUGHT_TYPES.put(clause, type);
        }
        return clause;
    }

    /** Returns the type for a result of {@link #indexOfClause}, and null for any other index. */
    public static synchronized @Nullable String caughtTypeAt(int index) {
        return CAUGHT_TYPES.get(index);
    }

    public static SourceLine at(int index) {
        return all[index];
    }

    /** Returns the first lines of the catch clauses in all classes of the user's code that this JVM has rewritten. */
    public static synchronized List<SourceLine> handlers() {
        return KNOWN.values().stream().filter(line -> line.isHandler).toList();
    }

    public void markAsHandler() {
        isHandler = true;
    }

    public int index() {
        return index;
    }

    public StackTraceElement frame() {
        return frame;
    }

    /** Returns the first line of this line's method. */
    public SourceLine first() {
        return first;
    }

    /** Returns text such as {@code Ledger.java:21}. */
    @Override
    public String toString() {
        return (frame.getFileName() == null ? frame.getClassName() : frame.getFileName()) + ":" + frame.getLineNumber();
    }
}
