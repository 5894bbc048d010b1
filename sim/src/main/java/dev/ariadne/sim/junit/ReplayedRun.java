package dev.ariadne.sim.junit;

import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.story.Explanation;
import dev.ariadne.sim.story.Page;
import dev.ariadne.sim.world.Chronicle;
import java.util.List;

/** A run that was played again with its story, and what is to be told of it. */
record ReplayedRun(Sim sim, Chronicle chronicle) {
    /** A page that draws the run. */
    String page(String test) {
        Violation violation = sim.violation();
        String title = (violation == null ? "nothing found" : violation.check()) + ": " + test + ", seed " + sim.seed();
        Page page = new Page(title, "", chronicle);
        page.withWarnings(sim.warnings());
        return page.html();
    }

    /** What led to the violation; {@code whole} is what its plan was cut down from, or the same. */
    List<String> explanation(Plan whole) {
        return new Explanation(chronicle).lines("", sim.plan(), whole);
    }
}
