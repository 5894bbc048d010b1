package dev.ariadne.sim.story;

import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import java.util.List;

/** Finds processes whose main thread died. */
final class ProcessDeaths {
    private ProcessDeaths() {}

    static List<Cause> find(Chronicle chronicle) {
        return chronicle.activities().stream()
                .filter(activity -> activity.kind() == Activity.Kind.UNCAUGHT
                        && activity.origin().thread().equals("main"))
                .map(death -> new Cause(
                        Cause.Kind.PROCESS_DEATH,
                        death.machine(),
                        death.time(),
                        "The main thread of " + chronicle.nameOf(death.machine()) + " died: " + death.text(),
                        List.of("thrown at " + death.origin()),
                        List.of(death),
                        1))
                .toList();
    }
}
