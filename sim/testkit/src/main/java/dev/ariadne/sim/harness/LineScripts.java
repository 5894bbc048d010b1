package dev.ariadne.sim.harness;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.machine.Machine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The actions that a test has attached to source lines with {@link Sim#at}. */
final class LineScripts {
    private final Sim sim;

    /** Whether the action has run, by the description of its place. */
    private final Map<String, Boolean> reached = new LinkedHashMap<>();

    LineScripts(Sim sim) {
        this.sim = sim;
    }

    void add(String line, int nth, Consumer<Machine> action) {
        checkArgument(
                line.matches("[^\\s/\\\\:]+\\.\\w+:[1-9]\\d*"),
                "sim.at needs a file name and a line, such as Ledger.java:21, but got \"%s\".",
                line);
        checkArgument(nth >= 1, "The number of the step must be at least 1, but is %s.", nth);
        String place = nth == 1 ? line : line + " (step " + nth + ")";
        reached.putIfAbsent(place, false);
        sim.simulator
                .schedule()
                .steps()
                .triggerAtLine(
                        line,
                        nth,
                        id -> sim.world().schedule(sim.world().now(), () -> {
                            reached.put(place, true);
                            sim.simulator.added.stream()
                                    .filter(machine -> machine.id() == id)
                                    .forEach(action);
                        }));
    }

    Map<String, Boolean> reached() {
        return reached;
    }

    List<String> unreached() {
        return reached.entrySet().stream()
                .filter(place -> !place.getValue())
                .map(place -> "The action of sim.at never ran, because no machine sent a message or used its disk at "
                        + place.getKey() + ".")
                .toList();
    }
}
