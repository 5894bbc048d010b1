package dev.ariadne.sim.engine.settings;

import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of {@code -Dsim.faults} or {@code --faults}, which replays a shrunk failure without a plan file. It lists the numbers of the seed's faults to keep. The entry
 * {@code 5@2} means fault 5, moved to the start time of fault 2, and {@code 5@1200ns} moves it to that simulated time.
 */
public final class FaultSelection {
    private static final String NONE = "none";
    private static final Pattern ITEM = Pattern.compile("([1-9]\\d{0,8})(?:@(?:([1-9]\\d{0,8})|(\\d{1,18})ns))?");

    private FaultSelection() {}

    /** Returns the value that selects the faults of {@code part} from {@code whole}. */
    public static String of(Plan part, Plan whole) {
        List<TimedFault> all = whole.faults();
        List<String> items = new ArrayList<>();
        int last = 0;
        for (TimedFault timed : part.faults()) {
            int offset = all.subList(last, all.size()).indexOf(timed);
            if (offset >= 0) {
                last += offset + 1;
                items.add(Integer.toString(last));
            } else {
                int fault = all.stream().map(TimedFault::fault).toList().indexOf(timed.fault());
                int time = all.stream().map(TimedFault::at).toList().indexOf(timed.at());
                items.add((fault + 1) + "@" + (time < 0 ? timed.at() + "ns" : Integer.toString(time + 1)));
            }
        }
        return items.isEmpty() ? NONE : String.join(",", items);
    }

    /** @param option names the input in error messages */
    public static Plan apply(String option, String value, Plan whole) {
        List<TimedFault> faults = new ArrayList<>();
        for (String item : value.equals(NONE) ? new String[0] : value.split(",", -1)) {
            Matcher numbers = ITEM.matcher(item.strip());
            if (!numbers.matches()) {
                throw new BadSettingException(
                        option + ": '" + item + "' is not the number of a fault; write 2, or 2,5, or 5@2, or none");
            }
            TimedFault fault = get(option, whole, numbers.group(1));
            long at = numbers.group(3) != null
                    ? Long.parseLong(numbers.group(3))
                    : numbers.group(2) != null
                            ? get(option, whole, numbers.group(2)).at()
                            : fault.at();
            faults.add(new TimedFault(at, fault.fault()));
        }
        return whole.withSortedFaults(faults);
    }

    private static TimedFault get(String option, Plan whole, String number) {
        if (Integer.parseInt(number) > whole.faults().size()) {
            throw new BadSettingException(option + " selects fault " + number + ", but seed " + whole.seed() + " has "
                    + Quantities.count(whole.faults().size(), "fault")
                    + ". The code may have changed; remove " + option + " to run the whole seed.");
        }
        return whole.faults().get(Integer.parseInt(number) - 1);
    }
}
