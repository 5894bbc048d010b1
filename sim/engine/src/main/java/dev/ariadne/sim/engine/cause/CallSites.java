package dev.ariadne.sim.engine.cause;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.SetMultimap;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the lines of a service that decided on a statement. The innermost line often belongs to a storage helper or a proxy, through which every
 * statement passes. A line counts as such a helper if its callers in this run have no statement in common, because then they choose the statement.
 *
 * <p>The description of a statement begins at the first line that is not a helper. It adds the direct caller, the next caller in another file, and the
 * line at which the statement's stack diverges from the other stacks of its transaction. That last method often contains both a check and the write that
 * relies on it.
 */
public final class CallSites {
    private static final Pattern VALUE = Pattern.compile("(?i)'[^']*+'|-?\\b\\d[\\w.-]*+|\\b(null|true|false)\\b");
    private static final Pattern COMMIT = Pattern.compile("(?i)\\s*commit\\b");

    /** A statement or a request to a stub, with the origin of the write that sent it. */
    public record Call(String text, Origin origin) {
        private List<StackTraceElement> stack() {
            return origin.callers();
        }

        private boolean isCommit() {
            return COMMIT.matcher(text).lookingAt();
        }
    }

    /** The statements of each stack, without their values. */
    private final SetMultimap<List<StackTraceElement>, String> statements = LinkedHashMultimap.create();

    private final Map<List<StackTraceElement>, Boolean> helpers = new LinkedHashMap<>();

    /** @param calls all calls of a run */
    public CallSites(Collection<Call> calls) {
        for (Call call : calls) {
            // A driver sends BEGIN together with the first statement, whichever that is.
            if (!call.text.equalsIgnoreCase("begin")) {
                statements.put(call.stack(), VALUE.matcher(call.text).replaceAll("?"));
            }
        }
    }

    /**
     * Returns text such as {@code Orders.java:31 in cancel (called from Api.java:12 in delete)}, or an empty string if the stack is unknown.
     *
     * @param transaction the calls of the same transaction, in order
     */
    public String describe(Call call, List<Call> transaction) {
        List<StackTraceElement> stack = call.stack();
        if (stack.isEmpty()) {
            return "";
        }
        int site = 0;
        while (site + 1 < stack.size() && helpers.computeIfAbsent(stack.subList(0, site + 1), this::isHelper)) {
            site++;
        }
        Set<List<StackTraceElement>> commits =
                transaction.stream().filter(Call::isCommit).map(Call::stack).collect(ImmutableSet.toImmutableSet());
        List<List<StackTraceElement>> others = transaction.stream()
                .map(Call::stack)
                .filter(other -> !other.isEmpty() && !commits.contains(other))
                .toList();
        // An ORM delays its writes until the commit. The method that changed the entity has returned by then.
        boolean isInCommit = !call.isCommit() && commits.contains(stack);
        return format(shownFrames(call, site, commits.contains(stack) ? List.of() : others))
                + (isInCommit ? ", in the call that commits" : "");
    }

    private boolean isHelper(List<StackTraceElement> innermost) {
        List<Set<String>> byCaller = statements.keySet().stream()
                .filter(stack -> stack.size() >= innermost.size()
                        && stack.subList(0, innermost.size()).equals(innermost))
                .map(statements::get)
                .toList();
        Set<String> common = new LinkedHashSet<>(byCaller.isEmpty() ? List.of() : byCaller.get(0));
        byCaller.forEach(common::retainAll);
        return byCaller.size() > 1 && common.isEmpty();
    }

    private static List<StackTraceElement> shownFrames(Call call, int site, List<List<StackTraceElement>> others) {
        List<StackTraceElement> stack = call.stack();
        int caller = Math.min(site + 1, stack.size() - 1);
        NavigableSet<Integer> shown = new TreeSet<>(List.of(site, caller));
        IntStream.range(caller, stack.size())
                .filter(i -> !isSameFile(stack.get(i), stack.get(site)) && !isSameFile(stack.get(i), stack.get(caller)))
                .findFirst()
                .ifPresent(shown::add);
        others.stream()
                .filter(other -> !other.equals(stack))
                .mapToInt(other -> stack.size() - 1 - commonCallers(stack, other))
                .max()
                .ifPresent(shown::add);
        // The innermost frames can belong to a library that Ariadne does not know.
        call.origin.frames().stream().limit(1).map(stack::indexOf).forEach(shown::add);
        return shown.tailSet(site, /* inclusive= */ true).stream()
                .map(stack::get)
                .distinct()
                .toList();
    }

    private static boolean isSameFile(StackTraceElement one, StackTraceElement other) {
        return Objects.equals(one.getFileName(), other.getFileName());
    }

    /** Returns the number of outermost frames that two stacks share. */
    private static int commonCallers(List<StackTraceElement> one, List<StackTraceElement> other) {
        return (int) IntStream.range(0, Math.min(one.size(), other.size()))
                .takeWhile(i ->
                        Lists.reverse(one).get(i).equals(Lists.reverse(other).get(i)))
                .count();
    }

    private static String format(List<StackTraceElement> frames) {
        List<String> lines = new ArrayList<>();
        frames.forEach(frame -> lines.add(Origin.line(frame) + " in " + Places.methodName(frame)));
        String site = lines.remove(0);
        return lines.isEmpty() ? site : site + " (called from " + String.join(", ", lines) + ")";
    }
}
