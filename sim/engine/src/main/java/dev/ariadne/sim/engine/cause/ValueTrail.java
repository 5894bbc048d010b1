package dev.ariadne.sim.engine.cause;

import com.google.common.base.CharMatcher;
import com.google.common.collect.Multimaps;
import dev.ariadne.sim.text.Lines;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The history of a value that a run's failure singles out, such as the ID of a duplicated order: the requests and responses that contain it, the
 * writes that store it, and the loss or deletion of those writes.
 */
final class ValueTrail {
    /** A longer trail shows this many activities at each end. */
    private static final int END_LENGTH = 4;

    private ValueTrail() {}

    /** Returns the trail of the first disputed value that the programs have sent or written, unless the cause already shows that value. */
    static Optional<Section> of(Chronicle run, Optional<Cause> cause) {
        DisputedValues disputed = DisputedValues.of(run);
        if (cause.stream()
                .flatMap(confirmed -> confirmed.details().stream())
                .anyMatch(line -> disputed.inData(line).isPresent())) {
            return Optional.empty();
        }
        long healed = lastHeal(run);
        // The messages after the last fault usually only report the final state to the test.
        List<Activity> effects = run.activities().stream()
                .filter(step ->
                        step.kind().isEffect() && !step.origin().frames().isEmpty())
                .filter(step -> step.kind().category() == Activity.Category.FILE || step.time() < healed)
                .filter(step -> disputed.in(step).isPresent())
                .toList();
        // A word without digits that is sent again and again is a status, which singles out nothing.
        return effects.stream()
                .findFirst()
                .flatMap(disputed::in)
                .filter(value -> effects.size() <= 2 * END_LENGTH
                        || CharMatcher.inRange('0', '9').matchesAnyOf(value))
                .map(value -> trail(run, value, effects));
    }

    /** Returns the time at which the last fault window closed, or {@link Long#MAX_VALUE} if none did. */
    static long lastHeal(Chronicle run) {
        return run.events().stream()
                .filter(event -> event.is(EventKind.HEAL))
                .mapToLong(Event::time)
                .max()
                .orElse(Long.MAX_VALUE);
    }

    private static Section trail(Chronicle run, String value, List<Activity> effects) {
        List<Activity> mentions =
                effects.stream().filter(step -> contains(step, value)).toList();
        List<Activity> steps = new ArrayList<>(withoutRepetitions(mentions));
        steps.addAll(losses(run, steps, value));
        steps.sort(Comparator.comparingInt(Activity::number));
        int omitted = steps.size() - 2 * END_LENGTH;
        if (omitted > 1) {
            steps.subList(END_LENGTH, END_LENGTH + omitted).clear();
        }
        Places places = new Places(run);
        Disruptions disruptions = new Disruptions(run);
        Map<Activity, Exchange> exchanges = new LinkedHashMap<>();
        Exchange.allOf(run).forEach(exchange -> exchanges.put(exchange.request, exchange));
        List<String> lines = new ArrayList<>();
        for (Activity step : steps) {
            lines.add(Lines.timed(
                    step.time(),
                    run.nameOf(step.machine()) + " " + places.describe(step)
                            + (disruptions.hasInterrupted(step)
                                    ? ", but it crashed before that call returned"
                                    : outcome(exchanges.get(step), places))));
        }
        if (omitted > 1) {
            lines.add(END_LENGTH, "... " + omitted + " more");
        }
        return new Section(Section.Kind.VALUE, "History of \"" + value + "\":", lines, steps);
    }

    /** Keeps only the first and the last mention of each call, because a program may poll a value or rewrite it with every change of a file. */
    private static List<Activity> withoutRepetitions(List<Activity> mentions) {
        return Multimaps.asMap(Multimaps.index(
                        mentions,
                        step -> List.of(
                                step.machine(), step.peer(), step.origin().frames())))
                .values()
                .stream()
                .flatMap(same ->
                        Stream.of(same.get(0), same.get(same.size() - 1)).distinct())
                .toList();
    }

    /** Returns the deletions of the files to which the value was written, and the crashes that discarded it. */
    private static List<Activity> losses(Chronicle run, List<Activity> mentions, String value) {
        List<Activity> losses = new ArrayList<>();
        Set<String> files = new TreeSet<>();
        for (Activity step : run.activities()) {
            String file = step.machine() + ":" + step.target();
            Kind kind = step.kind();
            if (kind == Kind.WRITE && mentions.contains(step)) {
                files.add(file);
            } else if (kind == Kind.RENAME && files.remove(file)) {
                files.add(step.machine() + ":" + step.text());
            } else if (((kind == Kind.DELETE || kind == Kind.LOST_NAME) && files.remove(file))
                    || ((kind == Kind.LOST_DATA || kind == Kind.LOST_BUFFER) && contains(step, value))) {
                losses.add(step);
            }
        }
        return losses;
    }

    static boolean contains(Activity step, String value) {
        return DisputedValues.containsWord(step.text().replace("\\n", " "), value);
    }

    private static String outcome(@Nullable Exchange exchange, Places places) {
        Activity response = exchange == null ? null : exchange.response;
        if (exchange == null || (!exchange.isAnswered && exchange.end == null)) {
            return "";
        } else if (!exchange.isAnswered || response == null) {
            return exchange.end != null && exchange.end.kind() == Kind.CLOSE ? "" : ", and received no response";
        }
        return ", and received " + Excerpts.quote(exchange.responseText)
                + places.handlerOf(response).map(line -> " from " + line).orElse("");
    }
}
