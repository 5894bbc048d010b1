package dev.ariadne.sim.engine.cause;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.world.Chronicle;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of an {@link Investigation}.
 *
 * @param faultNotes the place and the decisive duration of each examined fault
 * @param evidence the sections that follow the faults in the report
 * @param cause present only if an intervention has confirmed it
 * @param switches the thread switches of a planned schedule, whether or not they are the cause
 * @param experiments a line for each examined fault, followed by its indented notes
 * @param passing the nearest passing run, or null if none is known
 */
public record Conclusion(
        Map<ListedFault, List<String>> faultNotes,
        List<Section> evidence,
        Optional<Cause> cause,
        Optional<Cause> switches,
        List<String> experiments,
        @Nullable PassingRun passing) {
    public static final Conclusion NONE =
            new Conclusion(ImmutableMap.of(), List.of(), Optional.empty(), Optional.empty(), List.of(), null);

    /** A passing variant, with a title such as "Without the fault". */
    public record PassingRun(String title, Chronicle chronicle) {}
}
