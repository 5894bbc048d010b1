package dev.ariadne.requests;

import dev.ariadne.requests.Bench.Result;
import dev.ariadne.sim.effects.rows.ResponseForm;
import dev.ariadne.sim.effects.rows.ResponseForm.Resemblance;
import dev.ariadne.sim.suite.requests.Anomaly.Statement;
import dev.ariadne.sim.text.SqlTables;
import dev.ariadne.sim.thread.SimThread;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The successes of one request without races and faults. Another response acknowledges a write only if it resembles one of them. */
final class Successes {
    /** The first element describes the request without any other. */
    private final List<Form> forms = new ArrayList<>();

    private final long usualWrites;

    private record Form(Set<Integer> statuses, ResponseForm body) {
        Resemblance compare(Execution execution) {
            String text = textOf(execution);
            return statuses.contains(execution.status())
                    ? SimThread.simulate(() -> body.compare(text))
                    : Resemblance.NONE;
        }
    }

    Successes(List<Result> alone) {
        learn(alone, 0);
        usualWrites = countWrites(alone.get(0).first());
    }

    /** Adds the responses at one position of a serial order. They get their own form, because "already exists" may have the status 200. */
    void learn(List<Result> samples, int position) {
        List<Execution> successes = samples.stream()
                .map(sample -> sample.executions().get(position))
                .filter(Execution::isAcknowledged)
                .toList();
        List<String> texts = successes.stream().map(Successes::textOf).toList();
        ResponseForm body = SimThread.simulate(() -> {
            ResponseForm form = new ResponseForm();
            texts.forEach(form::learn);
            return form;
        });
        forms.add(new Form(successes.stream().map(Execution::status).collect(Collectors.toSet()), body));
    }

    /** Returns the body, or else the target of the redirect. */
    private static String textOf(Execution execution) {
        String content = execution.content();
        String body = content.substring(content.indexOf(' ') + 1);
        return body.isBlank() && !content.startsWith("null ") ? content.strip() : body;
    }

    /** Returns whether a request that has met a fault has reported a success nevertheless. */
    boolean acknowledgesDespiteFault(Execution execution) {
        return forms.get(0).compare(execution) == Resemblance.FULL;
    }

    /** A lost update can show in the body, so a request that has committed its usual writes always counts as acknowledged. */
    boolean acknowledges(Execution execution) {
        return execution.isAcknowledged()
                && (forms.stream().anyMatch(form -> form.compare(execution) != Resemblance.NONE)
                        || (execution.commitsOfChanges() > 0 && countWrites(execution) >= usualWrites));
    }

    /** Returns whether a response differs from the usual success, and its request has at most recorded the attempt. */
    boolean isRejectedInBody(Execution execution) {
        return forms.get(0).compare(execution) != Resemblance.FULL
                && countWrites(execution) < usualWrites
                && execution.statements.stream()
                        .filter(Statement::hasEffect)
                        .map(Statement::sql)
                        .allMatch(sql -> SqlTables.writtenBy(sql)
                                .filter(table -> SqlTables.insertsInto(sql, table))
                                .isPresent());
    }

    private static long countWrites(Execution execution) {
        return execution.statements.stream().filter(Statement::hasEffect).count();
    }
}
