package dev.ariadne.sim.schedule;

import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import dev.ariadne.sim.agent.bytecode.MethodLines;
import dev.ariadne.sim.agent.bytecode.MethodLines.Line;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets a plan survive edits of the user's code. The names of sites and steps contain line numbers, and the random holds depend on those names. A saved
 * plan therefore lists the lines of the methods that ran, and its replay gives each line the number that it had then. If lines have only moved, the
 * replay is the same run.
 */
public final class LineTable {
    private static final Pattern METHOD = Pattern.compile("(.+)\\.([^.]+) ([\\p{XDigit}:,]+)");
    private static final Pattern LINE = Pattern.compile("(\\d{1,9}):(\\p{XDigit}{1,4})");

    /** The methods of the given plan, by the names of their classes without generated numbers. */
    private final ListMultimap<String, MethodLines> saved =
            MultimapBuilder.treeKeys().arrayListValues().build();

    /** The classes of this run by name. A rolling upgrade runs several versions of a class. */
    private final ListMultimap<String, UserClass> classes =
            MultimapBuilder.treeKeys().arrayListValues().build();

    private boolean hasMovedLines;

    /** One version of one of the user's classes. */
    public final class UserClass {
        private final byte[] file;
        private final Set<String> usedMethods = new LinkedHashSet<>();
        private final Map<MethodLines, MethodLines> matches;

        private UserClass(String name, byte[] file) {
            this.file = file;
            List<MethodLines> earlier = saved.isEmpty() ? List.of() : saved.get(MethodLines.withoutNumbers(name));
            matches = earlier.isEmpty() ? Collections.emptyMap() : LineMatcher.match(MethodLines.of(file), earlier);
        }

        /** Returns a frame of this class as the plan names it, and records that its method has run. */
        public StackTraceElement inPlan(StackTraceElement frame) {
            usedMethods.add(frame.getMethodName());
            for (Map.Entry<MethodLines, MethodLines> match : matches.entrySet()) {
                int position = match.getKey().method().equals(frame.getMethodName())
                        ? Iterables.indexOf(match.getKey().lines(), line -> line.number() == frame.getLineNumber())
                        : -1;
                if (position >= 0) {
                    MethodLines old = match.getValue();
                    int number = old.lines().get(position).number();
                    hasMovedLines |= number != frame.getLineNumber();
                    return new StackTraceElement(old.className(), old.method(), frame.getFileName(), number);
                }
            }
            return frame;
        }

        /** Includes the unused lambdas of a method, so that a replay does not mistake one of them for a lambda that ran. */
        private Stream<MethodLines> methodsToSave() {
            List<String> names =
                    usedMethods.stream().map(MethodLines::withoutNumbers).toList();
            return MethodLines.of(file).stream()
                    .filter(method -> names.contains(MethodLines.withoutNumbers(method.method())))
                    .map(method -> matches.getOrDefault(method, method));
        }
    }

    /** Reads the value of a knob. The method ignores a malformed value, because a replay reports any step that it then misses. */
    public void add(String value) {
        Matcher method = METHOD.matcher(value);
        if (method.matches()) {
            List<Line> lines = LINE.matcher(method.group(3))
                    .results()
                    .map(line -> new Line(Integer.parseInt(line.group(1)), Integer.parseInt(line.group(2), 16)))
                    .toList();
            saved.put(
                    MethodLines.withoutNumbers(method.group(1)),
                    new MethodLines(method.group(1), method.group(2), lines));
        }
    }

    public UserClass classOf(String name, byte[] file) {
        for (UserClass known : classes.get(name)) {
            if (Arrays.equals(known.file, file)) {
                return known;
            }
        }
        UserClass added = new UserClass(name, file);
        classes.put(name, added);
        return added;
    }

    /** Returns whether the run has passed a line that has another number in its plan. */
    public boolean hasMovedLines() {
        return hasMovedLines;
    }

    /** Returns a text for each method that the saved plan of this run lists, as in {@code shop.Till.pay 17:3fa2,18:c01}. */
    public List<String> methodsToSave() {
        return classes.values().stream()
                .flatMap(UserClass::methodsToSave)
                .distinct()
                .map(LineTable::format)
                .toList();
    }

    private static String format(MethodLines method) {
        return method.className() + "." + method.method() + " "
                + method.lines().stream()
                        .map(line -> line.number() + ":" + Integer.toHexString(line.fingerprint()))
                        .collect(Collectors.joining(","));
    }
}
