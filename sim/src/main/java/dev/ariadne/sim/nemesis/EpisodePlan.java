package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.Reseed;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Reads and changes the episodes of a plan. The knob {@code episodes} lists each episode's number and start time, as in {@code 3@2000000000,7@9000000000}. */
@Internal
public final class EpisodePlan {
    /** Episodes start at whole seconds, so a moved episode keeps its phase relative to most fixed-rate timers. */
    private static final long GRID_NANOS = 1_000_000_000;

    private static final Pattern ITEM = Pattern.compile("([1-9]\\d{0,8})@(\\d{1,18})");

    /** An episode, and the earliest simulated time at which it starts. */
    public record Episode(int number, long startNanos) {}

    private EpisodePlan() {}

    /**
     * Returns the episodes of a plan in order, or none if the plan has no such knob.
     *
     * @throws IllegalArgumentException if the knob is malformed
     */
    public static List<Episode> of(Plan plan) {
        String text = plan.knobs().get(Knob.EPISODES.label);
        List<Episode> episodes = new ArrayList<>();
        Episode previous = new Episode(0, 0);
        for (String item : text == null ? new String[0] : text.split(",", -1)) {
            Matcher fields = ITEM.matcher(item);
            checkArgument(
                    fields.matches()
                            && Integer.parseInt(fields.group(1)) > previous.number()
                            && Long.parseLong(fields.group(2)) >= previous.startNanos(),
                    "The plan's knob episodes has the entry '%s'. Write NUMBER@NANOSECONDS for each episode, in ascending order.",
                    item);
            previous = new Episode(Integer.parseInt(fields.group(1)), Long.parseLong(fields.group(2)));
            episodes.add(previous);
        }
        return episodes;
    }

    /** Returns the value of the knob. */
    public static String text(List<Episode> episodes) {
        return episodes.stream()
                .map(episode -> episode.number() + "@" + episode.startNanos())
                .collect(Collectors.joining(","));
    }

    /** Returns the first time at which an episode can start, from the given time on. */
    public static long nextStart(long nanos) {
        return (nanos + GRID_NANOS - 1) / GRID_NANOS * GRID_NANOS;
    }

    /**
     * Returns a plan with only some of its episodes. Later episodes move forward to close the gaps, and their faults move with them.
     *
     * @param kept the numbers of at least one of the plan's episodes
     */
    public static Plan keep(Plan plan, List<Integer> kept) {
        List<Episode> all = of(plan);
        List<Episode> episodes = new ArrayList<>();
        long free = all.get(0).startNanos();
        Plan boot = plan.upTo(free - 1);
        List<TimedFault> faults = new ArrayList<>(boot.faults());
        List<Reseed> reseeds = new ArrayList<>(reseedsIn(plan, 0, free));
        for (int i = 0; i < all.size(); i++) {
            long start = all.get(i).startNanos();
            long end = i + 1 < all.size() ? all.get(i + 1).startNanos() : Long.MAX_VALUE;
            boolean isKept = kept.contains(all.get(i).number());
            long shift = Math.max(0, start - free);
            for (Reseed reseed : reseedsIn(plan, start, end)) { // a reseed also applies to all later episodes
                reseeds.add(new Reseed((isKept ? reseed.at() : start) - shift, reseed.salt()));
            }
            if (isKept) {
                episodes.add(new Episode(all.get(i).number(), start - shift));
                plan.faults().stream()
                        .filter(line -> line.at() >= start && line.at() < end)
                        .forEach(line -> faults.add(new TimedFault(line.at() - shift, line.fault())));
                // A moved episode may take longer than before. If it delayed the next episode, that episode's faults
                // would begin too early.
                free = end - Math.max(0, shift - GRID_NANOS);
            } else {
                free = start - shift;
            }
        }
        return plan.withKnob(Knob.EPISODES, text(episodes)).withFaults(faults).withReseeds(reseeds);
    }

    private static List<Reseed> reseedsIn(Plan plan, long start, long end) {
        return plan.reseeds().stream()
                .filter(reseed -> reseed.at() >= start && reseed.at() < end)
                .toList();
    }
}
