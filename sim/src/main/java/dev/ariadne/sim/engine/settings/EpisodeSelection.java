package dev.ariadne.sim.engine.settings;

import com.google.common.primitives.Ints;
import dev.ariadne.sim.nemesis.EpisodePlan;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.List;

/** The value of {@code -Dsim.episodes}, which lists the numbers of the seed's episodes to keep. {@link FaultSelection} then applies to their faults. */
public final class EpisodeSelection {
    private EpisodeSelection() {}

    public static Plan apply(String value, Plan whole) {
        List<Integer> all =
                EpisodePlan.of(whole).stream().map(EpisodePlan.Episode::number).toList();
        List<Integer> kept = new ArrayList<>();
        for (String item : value.split(",", -1)) {
            Integer number = Ints.tryParse(item.strip());
            if (number == null) {
                throw new BadSettingException(
                        SimOption.EPISODES + ": '" + item + "' is not the number of an episode; write 7, or 3,7");
            } else if (!all.contains(number)) {
                throw new BadSettingException(SimOption.EPISODES + " selects episode " + number + ", but seed "
                        + whole.seed() + " runs " + Quantities.count(all.size(), "episode")
                        + ". The code may have changed; remove " + SimOption.EPISODES + " to run the whole seed.");
            }
            kept.add(number);
        }
        return EpisodePlan.keep(whole, kept);
    }
}
