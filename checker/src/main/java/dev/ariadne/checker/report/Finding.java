package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Cell;
import dev.ariadne.checker.model.CellModel;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.SumModel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The explanation of one object that is not linearizable. */
record Finding(Core core, Anomaly anomaly, PossibleStates possibleStates, OrderGraph graph, List<Operation> related) {
    /** The maximum number of related writes that are shown with the core. */
    private static final int SUPPLIERS_MAX = 2;

    Finding {
        related = List.copyOf(related);
    }

    /** Explains an object's operations. {@code event} is the first completion that no order explains. */
    static <S> Finding of(Model<S> model, List<Operation> operations, int event, long stepBudget) {
        Finding ofBounds = model instanceof SumModel sum ? CounterFinding.of(sum, operations, event) : null;
        if (ofBounds != null) {
            return ofBounds;
        }
        View<S> view = View.of(model, operations, event);
        Prefix prefix = view.prefix();
        Core seen = CoreFinder.find(view, stepBudget);
        PossibleStates possibleStates = PossibleStates.of(view.model(), prefix);
        Anomaly anomaly = model instanceof CellModel cells ? CellAnomaly.of(cells, operations, seen) : null;
        if (anomaly == null) {
            anomaly = new GenericAnomaly<>(view.model(), view.operations(), seen, possibleStates)
                    .anomaly()
                    .lookingAt(view.elements());
        }
        List<Operation> related = related(model, seen, anomaly);
        OrderGraph graph = OrderGraph.of(view.model(), prefix, seen, related, possibleStates);
        return new Finding(seen.unabridged(operations), anomaly, possibleStates, graph, related);
    }

    /**
     * Returns the operations to show in addition to the core: those that the anomaly's sentence mentions and, for a
     * single-value object, the latest writes of values that the core requires.
     */
    private static List<Operation> related(Model<?> model, Core core, Anomaly anomaly) {
        List<Operation> related = new ArrayList<>(anomaly.named());
        related.removeAll(core.operations());
        if (model instanceof CellModel cells) {
            Set<@Nullable Cell> asked = new LinkedHashSet<>();
            core.operations()
                    .forEach(operation -> asked.add(cells.access(operation).requires()));
            core.suppliers().stream()
                    .filter(operation -> !related.contains(operation))
                    .filter(operation -> asked.contains(cells.access(operation).leaves()))
                    .sorted(Comparator.comparingInt(
                            operation -> -operation.invoked().event()))
                    .limit(Math.max(0, SUPPLIERS_MAX - related.size()))
                    .forEach(related::add);
        }
        return related;
    }
}
