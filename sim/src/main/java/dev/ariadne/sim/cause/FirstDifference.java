package dev.ariadne.sim.cause;

import com.google.common.base.Strings;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Sets;
import dev.ariadne.sim.story.InjectedFault;
import dev.ariadne.sim.story.Sentences;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first input or output of the user's code that differs between a failing and a passing run.
 *
 * <p>A changed fault shifts the timing of all threads, so each task is compared on its own. A task is a machine's activities with the same outermost
 * methods, such as the handlers of one client's requests, or one periodic job. The other machines soon differ only because the workload has advanced further, so the
 * tasks of the fault's victims take precedence.
 */
final class FirstDifference {
    private static final int TASK_FRAMES = 2;

    /** The number of equal characters that are quoted before a difference in long data. */
    private static final int CONTEXT_LENGTH = 15;

    private final Chronicle run;
    private final Places places;
    private final Places passingPlaces;
    private final InjectedFault fault;

    /** @param client the machine whose request the thread handles, or 0 */
    private record Task(int machine, List<String> methods, int client) {}

    /** The activities of one task in both runs, from the first that differs. One of the lists may be empty. */
    private record Difference(Task task, List<Activity> actual, List<Activity> expected) {
        Activity first() {
            return (actual.isEmpty() ? expected : actual).get(0);
        }

        /** Returns whether a handler has received another request. The reason for that is in the client. */
        boolean isOfRequest() {
            return first().kind() == Kind.RECEIVE && first().peer() == task.client;
        }
    }

    private FirstDifference(Chronicle run, Chronicle passing, InjectedFault fault) {
        this.run = run;
        this.fault = fault;
        places = new Places(run);
        passingPlaces = new Places(passing);
    }

    /** Returns the difference. If it is an input, the task's next output follows. */
    static List<Fact> find(Chronicle run, Chronicle passing, InjectedFault fault) {
        ListMultimap<Task, Activity> actual = byTask(run);
        ListMultimap<Task, Activity> expected = byTask(passing);
        long healed = ValueTrail.lastHeal(run);
        return Sets.union(actual.keySet(), expected.keySet()).stream()
                .flatMap(task -> compare(task, actual.get(task), expected.get(task)).stream())
                // A task may merely have run for longer in one of the runs, and the final checks only repeat the
                // symptom.
                .min(Comparator.comparing((Difference each) -> each.actual.isEmpty() || each.expected.isEmpty())
                        .thenComparing(each -> each.first().time() >= healed)
                        .thenComparing(Difference::isOfRequest)
                        .thenComparing(
                                each -> !fault.victims().contains(each.first().machine()))
                        .thenComparingLong(each -> each.first().time()))
                .map(new FirstDifference(run, passing, fault)::describe)
                .orElse(List.of());
    }

    private static ListMultimap<Task, Activity> byTask(Chronicle chronicle) {
        ListMultimap<Task, Activity> tasks =
                MultimapBuilder.linkedHashKeys().arrayListValues().build();
        Map<Long, Integer> servers = new TreeMap<>();
        Map<String, Integer> clients = new TreeMap<>();
        for (Activity step : chronicle.activities()) {
            String thread = step.machine() + step.origin().thread();
            if (step.kind() == Kind.CONNECT) {
                servers.put(step.id(), step.peer());
            } else if (step.kind() == Kind.RECEIVE && servers.getOrDefault(step.id(), 0) == step.machine()) {
                clients.put(thread, step.peer());
            }
            if (isCompared(step)) {
                List<String> methods = Lists.reverse(step.origin().frames()).stream()
                        .limit(TASK_FRAMES)
                        .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                        .toList();
                tasks.put(new Task(step.machine(), methods, clients.getOrDefault(thread, 0)), step);
            }
        }
        return tasks;
    }

    private static boolean isCompared(Activity activity) {
        Kind kind = activity.kind();
        return (kind.isEffect() || kind == Kind.RECEIVE || kind == Kind.TIMEOUT || kind == Kind.DISCONNECT)
                && !activity.origin().frames().isEmpty();
    }

    private static Optional<Difference> compare(Task task, List<Activity> actual, List<Activity> expected) {
        int index = 0;
        while (index < actual.size() && index < expected.size() && isSame(actual.get(index), expected.get(index))) {
            index++;
        }
        return index == actual.size() && index == expected.size()
                ? Optional.empty()
                : Optional.of(new Difference(
                        task, actual.subList(index, actual.size()), expected.subList(index, expected.size())));
    }

    /** Ignores the headers of HTTP messages, because they contain the time. */
    private static boolean isSame(Activity one, Activity other) {
        return one.kind() == other.kind()
                && (one.peer() == 0 ? one.target().equals(other.target()) : one.peer() == other.peer())
                && one.bytes() == other.bytes()
                && Excerpts.payload(one.text()).equals(Excerpts.payload(other.text()))
                && Places.isSameStack(one, other);
    }

    private List<Fact> describe(Difference difference) {
        Activity first = difference.first();
        String start = "first difference: at " + Sentences.seconds(first.time()) + ", ";
        String machine = run.nameOf(first.machine());
        if (difference.actual.isEmpty()) {
            String text = start + "only the passing run's " + machine + " " + passingPlaces.describe(first);
            return List.of(Fact.other(first.machine(), first.time(), text, List.of()));
        }
        Activity other = Iterables.getFirst(difference.expected, null);
        Fact fact = Fact.other(
                first.machine(), first.time(), start + machine + " " + contrast(first, other), List.of(first));
        if (fault.limitsWrites()
                && first.kind() == Kind.WRITE
                && other != null
                && Places.isSameStack(other, first)
                && other.bytes() > first.bytes()
                && other.text().startsWith(first.text())) {
            String effect = "let the call at " + first.origin().line() + " write only " + first.bytes() + " of "
                    + other.bytes() + " bytes";
            return List.of(new Fact(
                    Fact.Type.CHANGED_CALL, fact.machine(), fact.time(), fact.text(), effect, fact.activities()));
        }
        Activity reaction = first.kind().isEffect() ? null : nextOutput(difference.actual);
        Activity usual = nextOutput(difference.expected);
        // It is remarkable if a program ignores other data, but not if it retries after an error.
        if (reaction == null || (first.kind() != Kind.RECEIVE && usual != null && isSame(reaction, usual))) {
            return List.of(fact);
        }
        String next = "it then " + contrast(reaction, usual);
        return List.of(fact, Fact.other(reaction.machine(), reaction.time(), next, List.of(reaction)));
    }

    private static @Nullable Activity nextOutput(List<Activity> task) {
        return task.stream().filter(step -> step.kind().isEffect()).findFirst().orElse(null);
    }

    private String contrast(Activity actual, @Nullable Activity expected) {
        if (expected == null) {
            return places.describe(actual) + ", and the passing run did not";
        } else if (isSame(actual, expected)) {
            return places.describe(actual) + ", as in the passing run";
        }
        int common = Strings.commonPrefix(Excerpts.payload(actual.text()), Excerpts.payload(expected.text()))
                .length();
        int skipped = common > 2 * CONTEXT_LENGTH ? common - CONTEXT_LENGTH : 0;
        String place = places.of(actual);
        String otherPlace = passingPlaces.of(expected);
        return places.action(actual, skipped) + " at " + place + "; in the passing run, it "
                + passingPlaces.action(expected, skipped) + (place.equals(otherPlace) ? "" : " at " + otherPlace);
    }
}
