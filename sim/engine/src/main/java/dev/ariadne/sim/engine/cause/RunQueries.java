package dev.ariadne.sim.engine.cause;

import com.google.common.base.Splitter;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A traced run and its failure, with the queries that all analyses of {@link Patterns} share. */
final class RunQueries {
    final Disruptions disruptions;
    final DisputedValues disputed;
    final Places places;
    final Chronicle chronicle;
    private final List<Activity> activities;
    private final String failure;

    RunQueries(Chronicle chronicle) {
        this.chronicle = chronicle;
        failure = chronicle.violation().map(Event::text).orElse("");

        activities = chronicle.activities();
        disruptions = new Disruptions(chronicle);
        places = new Places(chronicle);
        disputed = DisputedValues.of(chronicle);
    }

    List<Activity> activities() {
        return activities;
    }

    String name(long machine) {
        return chronicle.nameOf(machine);
    }

    /** Returns the later activities of all machines, the earliest first. */
    Stream<Activity> after(Activity activity) {
        return activities.subList(activity.number(), activities.size()).stream();
    }

    /** Returns the later activities of the same machine, the earliest first. */
    Stream<Activity> afterOnMachine(Activity activity) {
        return after(activity).filter(other -> other.machine() == activity.machine());
    }

    /** Returns the earlier activities of the same machine, the latest first. */
    Stream<Activity> beforeOnMachine(Activity activity) {
        return IntStream.range(1, activity.number())
                .mapToObj(back -> activities.get(activity.number() - 1 - back))
                .filter(other -> other.machine() == activity.machine());
    }

    /** Returns whether the failure's message contains the given text, other than as part of a longer word or number. */
    boolean failureContains(String text) {
        return DisputedValues.containsWord(failure, text);
    }

    /** Returns whether the failure's message quotes a line or an identifier from an excerpt of data, other than as a correct element of a collection. */
    boolean failureQuotes(String excerpt) {
        Predicate<String> isQuoted = text -> DisputedValues.containsWord(disputed.relevantText(), text);
        for (String line :
                Splitter.on("\\n").trimResults().split(Excerpts.payload(excerpt).replace("\\r", ""))) {
            if ((line.length() >= 4 && isQuoted.test(line))
                    || DisputedValues.IDENTIFIER
                            .matcher(line)
                            .results()
                            .anyMatch(word -> isQuoted.test(word.group()))) {
                return true;
            }
        }
        return false;
    }
}
