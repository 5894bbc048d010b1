package dev.ariadne.sim.socket;

import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run with machines.
 *
 * @param printed the lines of standard output, each prefixed with its machine's number
 */
record Played(List<String> printed, String hash, @Nullable Violation violation) {
    private static final Pattern LINE = Pattern.compile("\\S+ ms  out +(\\d+) +(.*)");

    /** A simulation that can read the lines printed so far. */
    interface Script {
        void run(Sim sim, List<String> printed) throws Exception;
    }

    static Played of(long seed, Simulation simulation) {
        return of(seed, (sim, printed) -> simulation.run(sim));
    }

    static Played of(long seed, Script script) {
        List<String> printed = new ArrayList<>();
        Trace trace = new Trace(line -> {
            Matcher told = LINE.matcher(line);
            if (told.matches()) {
                printed.add(told.group(1) + " " + told.group(2).stripTrailing());
            }
        });
        Sim sim = Sim.play(s -> script.run(s, printed), seed, Budget.USUAL, trace);
        return new Played(printed, sim.world().trace().hashText(), sim.violation());
    }
}
