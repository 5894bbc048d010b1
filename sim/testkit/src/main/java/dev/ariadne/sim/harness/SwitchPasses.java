package dev.ariadne.sim.harness;

import dev.ariadne.sim.schedule.DenseSchedule;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.schedule.Switch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * How often the site of each planned switch had been passed when an operation of a history started.
 *
 * @param round the operation's round in a dense run, and otherwise 0
 */
@Internal
public record SwitchPasses(int round, Map<Switch, Long> passes) {
    /** The passes are not recorded for a plan with more switches, because each of them costs a search of the sites. */
    public static final int SWITCHES_MAX = 16;

    static SwitchPasses of(Schedule schedule, List<Switch> planned) {
        Map<Switch, Long> passes = new LinkedHashMap<>();
        planned.forEach(
                each -> passes.put(each, schedule.sitesOf(each.machine()).chancesFor(each)));
        return new SwitchPasses(schedule.dense().map(DenseSchedule::round).orElse(0), passes);
    }

    public long of(Switch planned) {
        return passes.getOrDefault(planned, 0L);
    }
}
