package dev.ariadne.sim.effects.compare;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.effects.compare.Specification.Effect;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Operation.Attempt;
import dev.ariadne.sim.effects.rows.Snapshot;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Collects the reasons why operations pass although their responses or their logs are unusual. The summary lists them. */
final class Excuses {
    private final Specification specification;
    private final Snapshot snapshot;

    /** The IDs of the operations that pass only because of each reason. */
    final ListMultimap<String, String> byReason = LinkedListMultimap.create();

    Excuses(Specification specification, Snapshot snapshot) {
        this.specification = specification;
        this.snapshot = snapshot;
    }

    /** Returns whether the surplus is only in a log that also records each repetition without faults. */
    boolean logsFailedAttempts(Operation operation, Counts surplus) {
        int step = operation.prefix.size();
        List<Attempt> sent = operation.copiesOf(step);
        if (operation.isRace || sent.stream().noneMatch(Attempt::isAcknowledged)) {
            return false;
        }
        Counts entry = specification
                .after(step, 2)
                .owned()
                .minus(specification.after(step, 1).owned())
                .positive()
                .filter(row -> OrderRules.isLog(row.table(), List.of()));
        return IntStream.range(1, sent.size())
                        .anyMatch(failed -> entry.times(failed).equals(surplus))
                && snapshot.rowsOf(operation).stream()
                        .allMatch(row -> row.stored().kind == Table.Kind.ROWS
                                || !surplus.tables().contains(row.stored().table));
    }

    /** The data is right, but the responses can still have misled the client. */
    void compareResponses(Operation operation, List<Effect> matches) {
        for (int step : operation.stepsOfTail()) {
            String name = specification.settings.requests().get(step).name();
            List<Attempt> sent = operation.copiesOf(step);
            LongSummaryStatistics serial = matches.stream()
                    .flatMap(each -> Stream.ofNullable(each.trial()))
                    .mapToLong(trial -> trial.operation.copiesOf(step).stream()
                            .filter(Attempt::isAcknowledged)
                            .count())
                    .summaryStatistics();
            if (serial.getCount() == 0) {
                return;
            } else if (sent.stream().filter(Attempt::isAcknowledged).count() > serial.getMax()) {
                byReason.put(
                        "Two concurrent copies of " + name
                                + " both succeeded, although a repetition is rejected. The data is that of one copy",
                        operation.id);
            } else if (sent.stream()
                            .filter(each -> each.outcome != Operation.Outcome.REJECTED)
                            .count()
                    < serial.getMin()) {
                byReason.put(name + " took effect, although the service rejected it", operation.id);
            }
        }
    }
}
