package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.nemesis.RolloutRestart;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains a disputed value that the new version of a rollout sent and the old version received. Data passes between the versions in every rollout,
 * so this is a cause only if no other program has produced a value of the same form.
 */
final class MixedVersions {
    /** Matches the parts of a value that vary among values of one form, such as both numbers in {@code book/2-3}. */
    private static final Pattern VARIABLE = Pattern.compile("\\w*\\d\\w*");

    private final RunQueries run;
    private final List<RolloutRestart> restarts;
    private final List<Activity> withData;

    private MixedVersions(RunQueries run, List<RolloutRestart> restarts) {
        this.run = run;
        this.restarts = restarts;
        withData = run.activities().stream()
                .filter(activity -> activity.bytes() > 0)
                .toList();
    }

    static List<Cause> find(RunQueries run, List<RolloutRestart> restarts) {
        if (restarts.isEmpty()) {
            return List.of();
        }
        MixedVersions analysis = new MixedVersions(run, restarts);
        return run.disputed.values().stream()
                .flatMap(value -> analysis.follow(value).stream())
                .limit(1)
                .toList();
    }

    private Optional<Cause> follow(String value) {
        List<Activity> mentions = withData.stream()
                .filter(activity -> DisputedValues.containsWord(data(activity), value))
                .toList();
        if (mentions.isEmpty() || mentions.get(0).kind() == Kind.RECEIVE) {
            return Optional.empty();
        }
        Activity first = mentions.get(0);
        return upgradeBefore(first)
                .flatMap(upgrade -> mentions.stream()
                        .filter(activity -> activity.kind() == Kind.RECEIVE && isOld(activity, upgrade))
                        .findFirst()
                        .filter(read -> hasNewForm(value, upgrade))
                        .map(read -> explain(value, upgrade, first, read)));
    }

    private static String data(Activity activity) {
        return Excerpts.payload(activity.text()).replace("\\n", " ").replace("\\r", " ");
    }

    /** Returns the upgrade whose program performed an activity, if a rollout has installed that program. */
    private Optional<RolloutRestart> upgradeBefore(Activity activity) {
        long start = run.disruptions.startBefore(activity);
        List<RolloutRestart> upgrades = new ArrayList<>();
        for (RolloutRestart restart : restarts) {
            if (restart.line().node() == activity.machine() && restart.time() <= start) {
                if (restart.line().isBack()) {
                    upgrades.remove(upgrades.size() - 1);
                } else {
                    upgrades.add(restart);
                }
            }
        }
        return upgrades.stream().reduce((earlier, later) -> later);
    }

    /** Returns the number of the rollout that installed the program which performed an activity, or 0 for a machine's first program. */
    private int version(Activity activity) {
        return upgradeBefore(activity).map(upgrade -> upgrade.line().rollout()).orElse(0);
    }

    private boolean isOld(Activity activity, RolloutRestart upgrade) {
        return upgrade.servers().contains(activity.machine())
                && version(activity) < upgrade.line().rollout();
    }

    /** Returns whether each value of the same form first appears in the new version. */
    private boolean hasNewForm(String value, RolloutRestart upgrade) {
        Pattern form = Pattern.compile(Stream.of(VARIABLE.split(value, -1))
                .map(Pattern::quote)
                .collect(Collectors.joining("\\w*\\d\\w*", "(?<!\\w)", "(?!\\w)")));
        Set<String> seen = new LinkedHashSet<>();
        return withData.stream()
                .allMatch(activity -> form.matcher(data(activity))
                        .results()
                        .allMatch(match -> !seen.add(match.group())
                                || version(activity) >= upgrade.line().rollout()));
    }

    private Cause explain(String value, RolloutRestart upgrade, Activity written, Activity read) {
        CauseBuilder builder = new CauseBuilder();
        builder.detail(
                "the upgrade of " + run.name(written.machine()) + " began at " + Quantities.seconds(upgrade.time()));
        builder.detail(describe(written, "sent", "to"), written);
        builder.detail(describe(read, "received", "from"), read);
        builder.detail(
                "Only the new version produced values of this form. Deploy a version that reads a new format before one that writes it.");
        return builder.cause(
                Cause.Kind.MIXED_VERSIONS,
                read,
                "Mixed versions: the new version on " + run.name(written.machine()) + " wrote \"" + value
                        + "\", and the old version on " + run.name(read.machine()) + " read it.");
    }

    private String describe(Activity activity, String verb, String preposition) {
        return "at " + Quantities.seconds(activity.time()) + ", " + run.name(activity.machine()) + " " + verb + " "
                + Excerpts.quote(activity.text()) + " " + preposition + " " + activity.target() + " at "
                + activity.origin().line();
    }
}
