package dev.ariadne.sim.engine.shrink;

import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.schedule.Switch;
import java.util.List;

/**
 * Reduces a dense run to the thread switches of one round. Removing an early switch changes every later one, so delta debugging fails on the thousands
 * of switches of a whole run. The seed therefore keeps generating the rounds before the decisive one, and the rounds after it have no switches.
 */
final class DecisiveRound {
    private DecisiveRound() {}

    /** Returns plans that list the switches of the last round that the failure needs, as {@link Switches#expansions} does for a whole run. */
    static List<Plan> expansions(Variants variants, Ended failed, int rounds) {
        Ended failing = failed;
        Ended passing = null;
        int low = -1;
        int high = rounds;
        // Most failures happen in the round that causes them, so the bisection begins just before the last round.
        for (int middle = high - 1; high - low > 1; middle = (low + high) / 2) {
            Ended run = variants.perform(withRandomRounds(failed.plan(), middle));
            if (run == null) {
                return List.of();
            } else if (variants.failsLike(run, failed)) {
                failing = run;
                high = middle;
            } else {
                passing = run;
                low = middle;
            }
        }
        List<Switch> all = switchesOf(failing);
        return passing == null
                ? Switches.expansions(failed.plan(), all)
                : Switches.expansions(
                        withRandomRounds(failed.plan(), low),
                        all.stream().skip(switchesOf(passing).size()).toList());
    }

    private static Plan withRandomRounds(Plan plan, int rounds) {
        return RunSpec.replaying(Switches.withOnly(plan, List.of()))
                .withRandomRounds(rounds)
                .given();
    }

    private static List<Switch> switchesOf(Ended run) {
        return Simulator.of(run.sim()).schedule().switches();
    }
}
