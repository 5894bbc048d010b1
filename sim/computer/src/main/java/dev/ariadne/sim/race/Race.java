package dev.ariadne.sim.race;

import dev.ariadne.sim.agent.CheckedSite;
import dev.ariadne.sim.world.Frames;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Two conflicting accesses without a happens-before order.
 *
 * @param unsafeType the name of a class of the JDK that is not thread-safe, or an empty string for a field or an array element
 * @param hasExactStacks false if the callers of the earlier access come from another execution of its line
 * @param mayCorrupt false if the accesses keep the structure of a collection, and cannot lose an update
 */
public record Race(String unsafeType, Side earlier, Side later, boolean hasExactStacks, boolean mayCorrupt) {
    private static final int FRAMES_MAX = 12;

    /** One of the two accesses. */
    public record Side(
            CheckedSite site, boolean writes, String thread, boolean isInTestProcess, List<StackTraceElement> stack) {
        static Side of(SiteState site, ThreadAccesses thread, Throwable stack) {
            return new Side(
                    site.code,
                    site.writes,
                    thread.clock.name,
                    thread.runsTestCode,
                    Stream.of(stack.getStackTrace())
                            .takeWhile(frame -> !frame.getClassName().equals("java.lang.Thread"))
                            .filter(frame -> !Frames.isOfAriadne(frame))
                            .limit(FRAMES_MAX)
                            .toList());
        }

        public String className() {
            return site.frame().getClassName();
        }

        String describe() {
            String action =
                    site.called().isEmpty() ? (writes ? "writes it" : "reads it") : "calls " + site.calledName();
            return "thread \"" + thread + "\" " + action + " at " + Origin.line(site.frame());
        }
    }

    public Stream<Side> sides() {
        return Stream.of(earlier, later);
    }

    /** Returns the side that names the data. The choice does not depend on the order of the accesses. */
    private Side namingSide() {
        return sides().min(Comparator.comparing((Side side) -> side.site.field().isEmpty())
                        .thenComparing(side -> !side.writes)
                        .thenComparing(side -> side.site.field() + side.className()))
                .orElseThrow();
    }

    /** Returns the name of the field without its class, or an empty string if no field is known. */
    public String fieldName() {
        String field = namingSide().site.field();
        return field.substring(field.lastIndexOf('.') + 1).replace("val$", "");
    }

    /** Returns the name of the data, such as "Pool.size" or "Sessions.byId (HashMap)". A report has one race for each subject. */
    public String subject() {
        CheckedSite site = namingSide().site;
        String type = isOnArray() ? "array" : unsafeType;
        if (site.field().isEmpty()) {
            return type + " in " + withoutPackage(site.frame().getClassName());
        }
        String owner = site.field().substring(0, site.field().lastIndexOf('.'));
        return withoutPackage(owner) + "." + fieldName() + (type.isEmpty() ? "" : " (" + type + ")");
    }

    public boolean isOnArray() {
        return later.site.kind() == CheckedSite.Kind.READ_ELEMENT
                || later.site.kind() == CheckedSite.Kind.WRITE_ELEMENT;
    }

    private static String withoutPackage(String className) {
        return className.substring(className.lastIndexOf('.') + 1).replaceAll("(?<=[^$])\\$", ".");
    }

    /** Returns whether the race can corrupt an object of the JDK, or see it in the middle of a change. */
    public boolean breaksJdkObject() {
        return !unsafeType.isEmpty()
                && mayCorrupt
                && sides().noneMatch(side -> side.site.calledName().matches("size|isEmpty|length|capacity"));
    }

    public String summary() {
        return subject() + ": " + earlier.describe() + ", and " + later.describe()
                + ", without synchronization between them.";
    }

    public String acceptance() {
        return "To accept this race, call sim.ignoreViolation(\"" + subject() + ":\").";
    }

    public List<String> stacks() {
        List<String> lines = new ArrayList<>();
        lines.add("First, " + earlier.describe()
                + (hasExactStacks ? "" : " (the stack is from another execution of that line)"));
        earlier.stack.forEach(frame -> lines.add("  at " + frame));
        lines.add("Then, without synchronization, " + later.describe());
        later.stack.forEach(frame -> lines.add("  at " + frame));
        return lines;
    }

    /** Returns the whole description for a report. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>(List.of("Data race on " + subject()));
        stacks().forEach(line -> lines.add("  " + line));
        lines.add("  " + acceptance());
        return lines;
    }
}
