package dev.ariadne.sim;

import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import programs.Idle;

/**
 * The result of a run with machines.
 *
 * @param printed the lines of standard output and standard error, each prefixed with its machine's number
 */
public record Played(
        List<String> printed, String hash, @Nullable Violation violation) {
    private static final Pattern LINE = Pattern.compile("\\S+ ms +(?:out|err) +(\\d+) +(.*)");

    /** A simulation that can read the lines printed so far. */
    public interface Script {
        void run(Sim sim, List<String> printed) throws Exception;
    }

    public static Played of(long seed, Simulation simulation) {
        return of(seed, (sim, printed) -> simulation.run(sim));
    }

    public static Played of(long seed, Script script) {
        List<String> printed = new ArrayList<>();
        Trace trace = new Trace(line -> {
            Matcher told = LINE.matcher(line);
            if (told.matches()) {
                printed.add(told.group(1) + " " + told.group(2).stripTrailing());
            }
        });
        Sim sim = Plays.play(seed, trace, s -> script.run(s, printed));
        return new Played(printed, Plays.hash(sim), sim.violation());
    }

    /** Adds a machine that runs a program to its end only once. The program is the setup step of an idle server, because a server would be restarted. */
    public static Machine once(Sim sim, String name, Class<?> main, String... arguments) {
        return sim.server(name, Idle.class).setup(main, arguments);
    }
}
