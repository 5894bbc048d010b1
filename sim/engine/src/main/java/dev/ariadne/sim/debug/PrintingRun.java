package dev.ariadne.sim.debug;

import dev.ariadne.sim.agent.probe.Probes;
import dev.ariadne.sim.debug.Expression.Scope;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Prints expressions and log statements during a run. The output bypasses the machines, so it is not part of the run's hash. */
public final class PrintingRun extends ObservedRun {
    private final List<PrintRequest> requests;
    private final List<String> logged;
    private final Consumer<String> output;
    private final BitSet reached = new BitSet();
    private final Set<String> skipped = new LinkedHashSet<>();
    private boolean hasLogged;

    /** @param logged the name prefixes of the classes whose log statements are printed */
    public PrintingRun(List<PrintRequest> requests, List<String> logged, Consumer<String> output) {
        this.requests = requests;
        this.logged = logged;
        this.output = output;
    }

    @Override
    Probes probes() {
        return new Probes(requests.stream().map(PrintRequest::line).toList(), logged);
    }

    /** Returns the requested lines that the run has not executed. */
    public List<Probes.Line> unreached() {
        List<Probes.Line> lines = new ArrayList<>();
        for (int probe = reached.nextClearBit(0); probe < requests.size(); probe = reached.nextClearBit(probe + 1)) {
            lines.add(requests.get(probe).line());
        }
        return lines;
    }

    /** Returns the places of the level tests whose statements could not be printed. */
    public List<String> skippedGuards() {
        return List.copyOf(skipped);
    }

    public boolean hasLogged() {
        return hasLogged;
    }

    @Override
    public void line(int probe, Class<?> owner, String names, @Nullable Object[] values) {
        reached.set(probe);
        Map<String, @Nullable Object> locals = new LinkedHashMap<>();
        String[] variables = names.split(" ", -1);
        for (int i = 0; i < values.length; i++) {
            locals.put(variables[i], values[i]);
        }
        PrintRequest request = requests.get(probe);
        StringJoiner text = new StringJoiner(", ");
        if (request.expressions().isEmpty()) {
            locals.forEach((name, value) -> text.add(name + " = " + Values.orError(() -> Values.detailed(value))));
        }
        for (Expression expression : request.expressions()) {
            text.add(expression.text() + " = "
                    + Values.orError(
                            () -> Values.detailed(expression.evaluation().in(new Scope(owner, locals)))));
        }
        print(request.line().toString(), text.toString());
    }

    @Override
    public void log(String place, String method, @Nullable Object[] arguments) {
        if (LogMessages.isDebug(method, arguments)) {
            hasLogged = true;
            print(place, Values.orError(() -> LogMessages.format(method, arguments)));
        }
    }

    @Override
    public void skipped(String place) {
        skipped.add(place);
    }

    private void print(String place, String text) {
        output.accept(actor() + "  " + place + "  " + oneLine(text));
    }
}
