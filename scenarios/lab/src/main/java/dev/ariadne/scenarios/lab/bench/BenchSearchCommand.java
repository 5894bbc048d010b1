package dev.ariadne.scenarios.lab.bench;

import static com.google.common.base.Verify.verify;

import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.world.Trace;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how often the scheduler finds the races of {@link RaceProgram}. */
@Command(
        name = "search",
        mixinStandardHelpOptions = true,
        description = {
            "Measures how often the scheduler finds small races.",
            "",
            "Runs several small concurrent programs. Prints how many seeds fail, and the first"
                    + " failing seed. The program named 'correct' has no race.",
            "",
            "Exit codes: 0 success, 1 the program without a race failed, 2 usage error.",
            ""
        })
final class BenchSearchCommand extends BaseCommand implements Callable<Integer> {
    private static final String ROW = "%-26s %s%n";

    @Option(
            names = "--seeds",
            defaultValue = "200",
            description = "Number of seeds to run for each test program (default: ${DEFAULT-VALUE}).")
    private int seeds;

    @Override
    public Integer call() {
        Arguments.require(seeds > 0, "--seeds must be at least 1, not " + seeds);
        PrintWriter out = out();
        out.printf(Locale.ROOT, ROW, "program", "failing seeds of " + seeds);
        boolean hasFalseAlarm = false;
        for (String program : RaceProgram.NAMES) {
            List<Integer> failing = failingSeeds(program);
            out.printf(Locale.ROOT, ROW, program, describe(failing));
            hasFalseAlarm |= program.equals(RaceProgram.CONTROL) && !failing.isEmpty();
        }
        return hasFalseAlarm ? 1 : 0;
    }

    private static String describe(List<Integer> failing) {
        return failing.isEmpty() ? "0" : failing.size() + " (first: " + failing.get(0) + ")";
    }

    private List<Integer> failingSeeds(String program) {
        return IntStream.rangeClosed(1, seeds)
                .filter(seed -> fails(program, seed))
                .boxed()
                .toList();
    }

    private static boolean fails(String program, long seed) {
        AtomicInteger status = new AtomicInteger(-1);
        Sim sim = Sim.play(
                playing -> {
                    Machine machine = Simulator.of(playing).machine("race");
                    machine.main(RaceProgram.class.getName(), program);
                    playing.runFor(Duration.ofSeconds(10));
                    machine.exitStatus().ifPresent(status::set);
                },
                seed,
                Budget.USUAL,
                new Trace());
        verify(
                sim.violation() == null && (status.get() == 0 || status.get() == RaceProgram.WRONG),
                "seed %s of %s ended with status %s and violation %s",
                seed,
                program,
                status,
                sim.violation());
        return status.get() == RaceProgram.WRONG;
    }
}
