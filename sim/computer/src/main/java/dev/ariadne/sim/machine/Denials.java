package dev.ariadne.sim.machine;

import dev.ariadne.sim.thread.Denial;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the denials of all processes of a machine, for the report of a stalled run. They do not affect the run. */
final class Denials {
    /** The least recent denial is forgotten first, so one that a program keeps repeating stays. */
    private static final int KEPT_MAX = 1_000;

    private static final int SHOWN_MAX = 10;

    private record Tally(Denial denial, String program, long count) {
        @Override
        public String toString() {
            return denial.request() + ": " + denial.error() + " in " + program
                    + (count == 1 ? "" : ", " + count + " times");
        }
    }

    private final Map<Denial, Tally> tallies = new LinkedHashMap<>();

    void add(Denial denial, String program) {
        Tally earlier = tallies.remove(denial);
        tallies.put(denial, new Tally(denial, program, earlier == null ? 1 : earlier.count + 1));
        if (tallies.size() > KEPT_MAX) {
            tallies.remove(tallies.keySet().iterator().next());
        }
    }

    /** Returns a heading and the most suspicious denials, each on a new line, or an empty string. */
    String describe(String machine) {
        List<Tally> all = tallies.values().stream()
                .sorted(Comparator.comparing((Tally tally) -> !tally.denial.isLimitOfMachine())
                        .thenComparingLong(tally -> -tally.count))
                .toList();
        // The limits of the machine come first, but they must not hide a missing file for which the program polls.
        long others =
                all.stream().filter(tally -> !tally.denial.isLimitOfMachine()).count();
        long limits = Math.min(all.size() - others, SHOWN_MAX - Math.min(others, SHOWN_MAX / 3));
        String lines = Stream.concat(all.stream().limit(limits), all.stream().skip(all.size() - others))
                .limit(SHOWN_MAX)
                .map(tally -> "\n  " + tally)
                .collect(Collectors.joining());
        return all.isEmpty()
                ? ""
                : "\nFiles and calls that were denied on " + machine + ":" + lines
                        + (all.size() > SHOWN_MAX
                                ? "\n  and " + (all.size() - SHOWN_MAX)
                                        + " more; -Dsim.linux.calls=true prints every call"
                                : "");
    }
}
