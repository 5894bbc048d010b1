package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.OutcomeCounts;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Partition;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus.Internal;

/** The reasons why a linearizable history can show nothing about a system. */
@Internal
public final class Vacuity {
    public static final String NO_WRITE = "no write succeeded";

    /** The functions of the unsuccessful operations that would have changed the initial state. */
    private final Set<String> attemptedWrites = new HashSet<>();

    /** The functions of the successful operations that the model does not declare read-only. By default, a model declares none. */
    private final Set<String> possibleWrites = new HashSet<>();

    private Vacuity() {}

    static Optional<String> of(List<Partition> partitions, OutcomeCounts outcomes) {
        if (partitions.stream()
                .noneMatch(partition -> partition.operations().stream().anyMatch(partition.model()::observes))) {
            return Optional.of(outcomes.succeeded() == 0 ? "no operation succeeded" : "no read succeeded");
        }
        return new Vacuity().lacksWrites(partitions) ? Optional.of(NO_WRITE) : Optional.empty();
    }

    /** A history that attempts no write does not lack one. Neither does a history in which a read has seen an indeterminate write. */
    private boolean lacksWrites(List<Partition> partitions) {
        for (Partition partition : partitions) {
            if (!staysInitial(partition.model(), partition.operations())) {
                return false;
            }
        }
        return !attemptedWrites.isEmpty() && attemptedWrites.stream().noneMatch(possibleWrites::contains);
    }

    /** Returns whether every successful operation is possible in the initial state, and leaves it unchanged. */
    private <S> boolean staysInitial(Model<S> model, List<Operation> operations) {
        S initial = model.initial();
        for (Operation operation : operations) {
            S next = model.step(initial, operation);
            if (!operation.ok()) {
                if (next != null && !next.equals(initial)) {
                    attemptedWrites.add(operation.function());
                }
            } else if (!initial.equals(next)) {
                return false;
            } else if (!model.readOnly(operation)) {
                possibleWrites.add(operation.function());
            }
        }
        return true;
    }
}
