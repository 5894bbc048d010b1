package dev.ariadne.sim.engine.cause;

import com.google.common.base.Strings;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Sets;
import dev.ariadne.sim.text.Lines;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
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

    /** @param client the machine whose request the thread handles, or 0 */
    private record Task(int machine, List<String> methods, int client) {}

    /** The activities of one task in both runs, from the first that differs. One of the lists may be empty. */
    private record Difference(Task task, List<Activity> actual, List<Activity> expected) {
        Activity first() {
            return (actual.isEmpty() ? expected : actual).get(0);
        }

        /** The report shows an exception elsewhere, and other binary data in the same call says nothing. */
        boolean isInformative() {
            Activity first = first();
            boolean isException =
                    first.kind() == Kind.TIMEOUT || (first.kind() == Kind.DISCONNECT && !first.isEndOfStream());
            boolean isSameCall = !actual.isEmpty() && !expected.isEmpty() && Places.isSameStack(first, expected.get(0));
            return !isException && !(isSameCall && first.peer() != 0 && Excerpts.isBinary(first.text()));
        }

        /** Returns whether a handler has received another request. The reason for that is in the client. */
        boolean isOfRequest() {
            return first().kind() == Kind.RECEIVE && first().peer() == task.client;
        }
    }

    private FirstDifference(Chronicle run, Chronicle passing) {
        this.run = run;
        places = new Places(run);
        passingPlaces = new Places(passing);
    }

    /** Returns the difference. If it is an input, the task's next output follows. */
    static Optional<Section> find(Chronicle run, Chronicle passing, InjectedFault fault) {
        ListMultimap<Task, Activity> actual = byTask(run);
        ListMultimap<Task, Activity> expected = byTask(passing);
        IntPredicate isChecker = Disruptions.checkersOf(run);
        long healed = ValueTrail.lastHeal(run);
        return Sets.union(actual.keySet(), expected.keySet()).stream()
                .filter(task -> !isChecker.test(task.machine))
                .flatMap(task -> compare(task, actual.get(task), expected.get(task)).stream())
                // A task may merely have run for longer in one of the runs, and the final checks only repeat the
                // symptom.
                .min(Comparator.comparing((Difference each) -> each.actual.isEmpty() || each.expected.isEmpty())
                        .thenComparing(each -> each.first().time() >= healed)
                        .thenComparing(Difference::isOfRequest)
                        .thenComparing(
                                each -> !fault.victims().contains(each.first().machine()))
                        .thenComparingLong(each -> each.first().time()))
                .filter(Difference::isInformative)
                .map(new FirstDifference(run, passing)::describe);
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

    private Section describe(Difference difference) {
        Activity first = difference.first();
        String machine = run.nameOf(first.machine());
        if (difference.actual.isEmpty()) {
            return section(first, "only the passing run's " + machine + " " + passingPlaces.describe(first), List.of());
        }
        String text = machine + " " + contrast(first, Iterables.getFirst(difference.expected, null));
        Activity reaction = first.kind().isEffect() ? null : nextOutput(difference.actual);
        return reaction == null
                ? section(first, text, List.of(first))
                : section(
                        first,
                        text + "\nit then " + contrast(reaction, nextOutput(difference.expected)),
                        List.of(first, reaction));
    }

    private static Section section(Activity first, String text, List<Activity> activities) {
        return new Section(
                Section.Kind.DIFFERENCES,
                "First difference from the nearest passing run:",
                Lines.timedLines(first.time(), text).toList(),
                activities);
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
        return places.action(actual, skipped) + " at " + place + "\nin the passing run, it "
                + passingPlaces.action(expected, skipped) + (place.equals(otherPlace) ? "" : " at " + otherPlace);
    }
}
