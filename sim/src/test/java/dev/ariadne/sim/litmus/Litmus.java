package dev.ariadne.sim.litmus;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/**
 * A small program whose threads share two variables. Machines share the classes of this package with the real JVM, so all runs of a program add to one
 * set of outcomes.
 */
public final class Litmus {
    /** The program that the sample test runs. */
    @SuppressWarnings("NonFinalStaticField")
    public static volatile Litmus current;

    public final Storage storage;
    public final List<List<Step>> threads;

    /** Each outcome lists the results of all steps, and then the final values. The result of a step that reads nothing is 0. */
    public final Set<String> outcomes = new ConcurrentSkipListSet<>();

    /** The way in which the program keeps its variables. */
    public enum Storage {
        FIELD,
        VOLATILE_FIELD,
        ARRAY,
        ATOMIC,
    }

    /** A step that writes stores its position in the program, counted from 1. A compare-and-exchange expects the initial value 0. */
    public enum Operation {
        READ,
        WRITE,
        GET_AND_SET,
        COMPARE_AND_EXCHANGE,
        FENCE,
    }

    /** A fence has one of the last three modes, and is a full fence if it is volatile. */
    public enum Mode {
        PLAIN,
        OPAQUE,
        ACQUIRE,
        RELEASE,
        VOLATILE,
    }

    /** One instruction. */
    public record Step(Operation operation, Mode mode, int variable) {
        @Override
        public String toString() {
            return operation + " " + mode + " " + "xy".charAt(variable);
        }
    }

    public Litmus(Storage storage, List<List<Step>> threads) {
        this.storage = storage;
        this.threads = threads;
    }

    /** Parses threads such as {@code WRITE RELEASE x; READ VOLATILE y}. */
    public static Litmus of(Storage storage, String... threads) {
        return new Litmus(
                storage,
                Stream.of(threads)
                        .map(thread -> Stream.of(thread.split("; "))
                                .map(step -> step.split(" "))
                                .map(words -> new Step(
                                        Operation.valueOf(words[0]), Mode.valueOf(words[1]), "xy".indexOf(words[2])))
                                .toList())
                        .toList());
    }

    @Override
    public String toString() {
        return storage + " " + threads;
    }
}
