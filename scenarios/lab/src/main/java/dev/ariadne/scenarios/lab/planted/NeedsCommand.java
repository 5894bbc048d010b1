package dev.ariadne.scenarios.lab.planted;

import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.kvstore.cli.FileUse;
import dev.ariadne.kvstore.cli.FileUse.Role;
import dev.ariadne.scenarios.cli.support.Arguments;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.scenarios.run.Run;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Runs a plan once with all its faults and once without each fault, and prints the oracle that fails in each run.
 * {@link SavedPlanCheck} runs it with each bug planted.
 */
@Command(
        name = "needs",
        hidden = true,
        description = "Prints the oracle that a plan violates, and the result without each of its faults.")
public final class NeedsCommand extends BaseCommand implements Callable<Integer> {
    /**
     * The prefix of each result line. The first line is for the whole plan, and each further line omits one fault, in
     * order.
     */
    static final String ANSWER = "fails: ";

    @Parameters(description = "The plan.")
    @FileUse(Role.READS)
    private Path file = Path.of("");

    @Override
    public Integer call() throws IOException {
        Plan plan = Arguments.readPlan(file);
        say(plan);
        for (int fault = 0; fault < plan.faults().size(); fault++) {
            say(SavedPlanCheck.without(plan, fault));
        }
        return 0;
    }

    private void say(Plan plan) {
        Violation violation = Run.of(plan, new Trace()).violation();
        out().println(ANSWER + (violation == null ? "" : violation.oracle()));
    }
}
