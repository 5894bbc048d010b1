package dev.ariadne.sim.effects.learn;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import dev.ariadne.sim.effects.rows.Observer;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Operation.Attempt;
import dev.ariadne.sim.effects.rows.Service;
import dev.ariadne.sim.effects.rows.Settings;
import dev.ariadne.sim.effects.rows.StoredRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Sends the first operation of a workload request by request, so that a mistake in the test shows before anything is learned. */
public final class SetupCheck {
    private final Settings settings;
    private final Service service;
    private final Observer observer;
    private final List<String> lines = new ArrayList<>();

    private SetupCheck(Settings settings, Service service) {
        this.settings = settings;
        this.service = service;
        observer = new Observer(settings, service);
    }

    /**
     * Returns a line for each request, with its result and the tables that it has changed.
     *
     * @throws IllegalStateException with the whole response, if the operation keeps failing
     */
    public static List<String> run(Settings settings, Service service) {
        SetupCheck check = new SetupCheck(settings, service);
        check.observer.complete(check::send);
        return check.lines;
    }

    private Optional<String> send(Operation operation) {
        lines.clear();
        for (int step = 0; step < settings.requests().size(); step++) {
            Multiset<StoredRow> before = ImmutableMultiset.copyOf(observer.rows());
            Optional<String> failure = service.advance(operation, List.of(step));
            if (failure.isPresent()) {
                return failure;
            }
            Set<String> tables = Sets.symmetricDifference(
                            before.entrySet(),
                            ImmutableMultiset.copyOf(observer.rows()).entrySet())
                    .stream()
                    .map(row -> Objects.requireNonNull(row.getElement()).table)
                    .collect(Collectors.toCollection(TreeSet::new));
            Attempt attempt = operation.prefix.get(step);
            lines.add(settings.requests().get(step).name() + " " + attempt.result + ", and "
                    + (tables.isEmpty()
                            ? "changed no data before its response"
                            : "changed " + String.join(", ", tables)));
        }
        return Optional.empty();
    }
}
