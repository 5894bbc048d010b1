package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.world.Reseed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Describes a run as data. With the same code, the same plan gives the same run.
 *
 * @param scenario the name of the scenario or test
 * @param seed determines all random choices during the run
 * @param knobs the scenario's settings; each name is a word, and each value is one line
 * @param faults in order of time
 * @param operations the clients' operations in order of time, which only the scenario interprets
 * @param reseeds the times at which the random choices change, in order
 */
public record Plan(
        String scenario,
        long seed,
        SortedMap<String, String> knobs,
        List<TimedFault> faults,
        List<TimedOperation> operations,
        List<Reseed> reseeds) {
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

    public Plan {
        checkWord(scenario);
        knobs = Collections.unmodifiableSortedMap(new TreeMap<>(knobs));
        knobs.forEach((name, value) -> {
            checkWord(name);
            checkLine(value);
        });
        faults = inOrder("faults", faults, TimedFault::at);
        operations = inOrder("operations", operations, TimedOperation::at);
        reseeds = inOrder("reseeds", reseeds, Reseed::at);
    }

    /** Creates a plan without reseeds. */
    public Plan(
            String scenario,
            long seed,
            SortedMap<String, String> knobs,
            List<TimedFault> faults,
            List<TimedOperation> operations) {
        this(scenario, seed, knobs, faults, operations, List.of());
    }

    /** A fault and its start, in nanoseconds of simulated time. */
    public record TimedFault(long at, Fault fault) {
        public TimedFault {
            checkAt(at);
        }
    }

    /** A client's operation as one line of text, and its invocation time in nanoseconds of simulated time. */
    public record TimedOperation(long at, String operation) {
        public TimedOperation {
            checkAt(at);
            checkLine(operation);
        }
    }

    /** Returns a copy with the given faults. */
    public Plan withFaults(List<TimedFault> other) {
        return new Plan(scenario, seed, knobs, other, operations, reseeds);
    }

    /** Returns a copy with the given faults, sorted by time. Faults with the same time keep their order. */
    @Internal
    public Plan withSortedFaults(List<TimedFault> other) {
        List<TimedFault> sorted = new ArrayList<>(other);
        sorted.sort(Comparator.comparingLong(TimedFault::at));
        return withFaults(sorted);
    }

    /** Returns a copy with the given operations. */
    public Plan withOperations(List<TimedOperation> other) {
        return new Plan(scenario, seed, knobs, faults, other, reseeds);
    }

    /** Returns a copy with the given knobs. */
    public Plan withKnobs(SortedMap<String, String> other) {
        return new Plan(scenario, seed, other, faults, operations, reseeds);
    }

    /** Returns a copy in which one knob has the given value. */
    @Internal
    public Plan withKnob(String name, String value) {
        TreeMap<String, String> other = new TreeMap<>(knobs);
        other.put(name, value);
        return withKnobs(other);
    }

    /** Returns a copy in which one of the simulator's knobs has the given value. */
    @Internal
    public Plan withKnob(Knob knob, String value) {
        return withKnob(knob.label, value);
    }

    /** Returns whether the plan has a line for the knob. */
    @Internal
    public boolean has(Knob knob) {
        return knobs.containsKey(knob.label);
    }

    /** Returns whether the plan of a test decides the operations of its history, so that they can be shrunk. */
    @Internal
    public boolean listsOperations() {
        return has(Knob.LISTED_OPERATIONS);
    }

    /** See {@link Knob#valueIn}. */
    @Internal
    public String knob(Knob knob) {
        return knob.valueIn(knobs);
    }

    /** Returns a copy with the given reseeds. */
    public Plan withReseeds(List<Reseed> other) {
        return new Plan(scenario, seed, knobs, faults, operations, other);
    }

    static void checkWord(String word) {
        checkArgument(WORD.matcher(word).matches(), "'%s' is not a word of letters, digits, '.', '_' and '-'", word);
    }

    private static void checkLine(String line) {
        checkArgument(
                !line.isEmpty() && line.strip().equals(line) && line.chars().noneMatch(Character::isISOControl),
                "'%s' is not one line of text without spaces around it",
                line);
    }

    private static void checkAt(long at) {
        checkArgument(at >= 0, "a time must not be negative, is %s", at);
    }

    private static <T> List<T> inOrder(String what, List<T> lines, ToLongFunction<T> time) {
        long before = 0;
        for (T line : lines) {
            long after = time.applyAsLong(line);
            checkArgument(before <= after, "%s must be in order of time, but %s comes before %s", what, before, after);
            before = after;
        }
        return List.copyOf(lines);
    }

    /** Returns the plan without the faults and operations after the given simulated time, which cannot contribute to a failure at that time. */
    @Internal
    public Plan upTo(long time) {
        return withFaults(faults.stream().filter(fault -> fault.at() <= time).toList())
                .withOperations(operations.stream()
                        .filter(operation -> operation.at() <= time)
                        .toList());
    }
}
