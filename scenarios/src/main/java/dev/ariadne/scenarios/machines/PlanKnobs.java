package dev.ariadne.scenarios.machines;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.primitives.Ints;
import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.schedule.Scheduling;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Reads the knobs of a plan whose servers run on machines. An invalid knob causes an {@link IllegalArgumentException}. */
@Internal
public record PlanKnobs(Map<String, String> text) {
    /** Returns the value of a knob, or {@code usual} if the plan omits the knob. */
    public int number(String name, int usual, int min, int max) {
        String value = text.getOrDefault(name, Integer.toString(usual));
        Integer number = Ints.tryParse(value);
        if (number == null || number < min || number > max) {
            throw new IllegalArgumentException("knob " + name + " must be a whole number between " + min + " and " + max
                    + ", not '" + value + "'");
        }
        return number;
    }

    public DiskModel diskModel() {
        return DiskModel.parse(Knob.FILESYSTEM.valueIn(text));
    }

    public Scheduling scheduling() {
        return Scheduling.parse(Knob.SCHEDULING.valueIn(text));
    }

    /** Rejects every knob that is not among the given names. */
    public void allowOnly(Set<String> names) {
        for (String name : text.keySet()) {
            checkArgument(names.contains(name), "unknown knob '%s'; the knobs are %s", name, names);
        }
    }
}
