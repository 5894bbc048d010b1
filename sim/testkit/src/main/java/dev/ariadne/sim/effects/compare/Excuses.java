package dev.ariadne.sim.effects.compare;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.ariadne.sim.effects.compare.Specification.Effect;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Operation.Attempt;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Stream;

/** Collects the reasons why operations pass although their responses are unusual. The summary lists them. */
final class Excuses {
    private final Specification specification;

    /** The IDs of the operations that pass only because of each reason. */
    final ListMultimap<String, String> byReason = LinkedListMultimap.create();

    Excuses(Specification specification) {
        this.specification = specification;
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
