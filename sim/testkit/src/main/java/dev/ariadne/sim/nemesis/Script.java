package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.FaultHistory.Window;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The faults that the sweep has chosen for a run. They replace the random faults of the run's seed.
 *
 * @param window the position of the window that gets the faults, from 0
 * @param space the faults and machines of that window in the run without faults; empty if the script comes from a saved plan
 * @param end the offset at which the last fault is expected to end
 * @param rules the rules that have chosen the faults
 * @param series for each of several windows, the faults that run one after another. The offsets of their lines are only lower bounds.
 */
@Internal
public record Script(
        int window, Optional<FaultSpace> space, List<Line> lines, long end, List<Rule> rules, List<Script> series) {
    /** The script of a run that only records its steps. */
    public static final Script EMPTY = new Script(0, Optional.empty(), List.of());

    /** Creates a script that needs the whole window. */
    public Script(int window, Optional<FaultSpace> space, List<Line> lines, Rule... rules) {
        this(window, space, lines, Long.MAX_VALUE, List.of(rules), List.of());
    }

    public static Script ofSeries(List<Script> series) {
        return new Script(0, Optional.empty(), List.of(), Long.MAX_VALUE, List.of(Rule.AT_STEP), series);
    }

    /** Returns the number of faults. */
    public int size() {
        return lines.size() + series.stream().mapToInt(Script::size).sum();
    }

    /**
     * A fault of a script.
     *
     * @param offset nanoseconds from the start of the window
     * @param kind the requested kind under which the fault is counted
     */
    public record Line(long offset, String kind, Fault fault) {
        public TimedFault in(Window window) {
            return new TimedFault(window.from() + offset, fault);
        }

        public Line shiftedBy(long nanos) {
            return new Line(offset + nanos, kind, fault);
        }
    }

    /** Returns the lines for a window. A seed can choose other machines or other faults than the seed that the sweep has seen, and then gets none. */
    public List<Line> linesFor(int position, Window opened) {
        return position == window && space.stream().allMatch(opened.space()::equals) ? lines : List.of();
    }
}
