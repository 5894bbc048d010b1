package dev.ariadne.sim.agent;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** A line of the user's code, with the variables that it uses. Rewritten code refers to a line by its {@link #index}, which differs between JVMs. */
@Internal
public final class SourceLine {
    /** The ways in which a line can use a variable. */
    public enum Use {
        READS,
        /** Changes the variable or the collection, array or atomic that it refers to. */
        CHANGES,
        /** Gives a local variable a new value. */
        ASSIGNS,
    }

    /** One use of a field or local variable. */
    public record Variable(String name, Use use) {}

    private static final Map<String, SourceLine> KNOWN = new HashMap<>();
    private static volatile SourceLine[] all = new SourceLine[1024];

    private final int index;
    private final StackTraceElement frame;
    private final SourceLine first;
    private volatile boolean isHandler;
    private final CopyOnWriteArrayList<Variable> variables = new CopyOnWriteArrayList<>();
    private final Set<String> locals = ConcurrentHashMap.newKeySet();
    private final Map<String, String> owners = new ConcurrentHashMap<>();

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
            line = new SourceLine(KNOWN.size(), frame, first);
            KNOWN.put(key, line);
            SourceLine[] lines = line.index < all.length ? all : Arrays.copyOf(all, 2 * all.length);
            lines[line.index] = line;
            all = lines;
        }
        return line;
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

    /** Returns whether this is the first line of a catch clause. */
    public boolean isHandler() {
        return isHandler;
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

    public void addInstanceField(String name, String owner) {
        owners.put(name, owner);
    }

    /** Returns the name of the class through which this line accesses an instance field, or null for any other variable. */
    public @Nullable String ownerOf(String variable) {
        return owners.get(variable);
    }

    public void addLocal(String name) {
        locals.add(name);
    }

    /** Returns whether a variable of this line is a local variable or a parameter. */
    public boolean isLocal(String variable) {
        return locals.contains(variable);
    }

    public void add(String variable, Use use) {
        variables.addIfAbsent(new Variable(variable, use));
    }

    /** Returns the names of the variables that this line uses in the given way. */
    public List<String> variables(Use use) {
        return variables.stream()
                .filter(variable -> variable.use == use)
                .map(Variable::name)
                .toList();
    }

    /** Returns text such as {@code Ledger.java:21}. */
    @Override
    public String toString() {
        return (frame.getFileName() == null ? frame.getClassName() : frame.getFileName()) + ":" + frame.getLineNumber();
    }
}
