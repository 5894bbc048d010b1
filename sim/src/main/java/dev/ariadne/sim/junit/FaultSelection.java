package dev.ariadne.sim.junit;

import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.story.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** The value of {@code -Dsim.faults}, which selects faults of a seed by their numbers. It replays a shrunk failure without a plan file. */
final class FaultSelection {
    private static final String NONE = "none";

    private FaultSelection() {}

    /** Returns the value that selects the faults of {@code part} from {@code whole}. */
    static String of(Plan part, Plan whole) {
        List<String> numbers = new ArrayList<>();
        for (int i = 0; i < whole.faults().size() && numbers.size() < part.faults().size(); i++) {
            if (whole.faults().get(i).equals(part.faults().get(numbers.size()))) {
                numbers.add(Integer.toString(i + 1));
            }
        }
        return numbers.isEmpty() ? NONE : String.join(",", numbers);
    }

    static Plan apply(String value, Plan whole) {
        TreeSet<Integer> numbers = new TreeSet<>();
        for (String part : value.equals(NONE) ? new String[0] : value.split(",", -1)) {
            if (!part.strip().matches("[1-9]\\d{0,8}")) {
                throw new BadSettingException(
                        "-Dsim.faults: '" + part + "' is not the number of a fault; write 2, or 2,5, or none");
            }
            numbers.add(Integer.parseInt(part.strip()));
        }
        if (!numbers.isEmpty() && numbers.last() > whole.faults().size()) {
            throw new BadSettingException("-Dsim.faults selects fault " + numbers.last() + ", but seed " + whole.seed()
                    + " has " + Sentences.count(whole.faults().size(), "fault")
                    + ". The test may have changed; remove -Dsim.faults to run the whole seed.");
        }
        return whole.withFaults(
                numbers.stream().map(number -> whole.faults().get(number - 1)).toList());
    }
}
