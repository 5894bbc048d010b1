package dev.ariadne.checker.model;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.TransactionSteps;
import dev.ariadne.checker.model.ModelOptions.NilRead;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Several registers in one object. {@code txn [[:read k v] [:write k v] …]} runs its steps in order and atomically.
 * {@code :r} and {@code :w} are also accepted.
 */
final class MultiRegister implements RegistersModel<PersistentMap> {
    private final PersistentMap initial;
    private final ModelOptions options;

    private MultiRegister(PersistentMap initial, ModelOptions options) {
        this.initial = initial;
        this.options = options;
    }

    static MultiRegister of(Map<Object, Object> initial, ModelOptions options) {
        PersistentMap registers = PersistentMap.EMPTY;
        for (Map.Entry<Object, Object> register : initial.entrySet()) {
            registers = registers.with(register.getKey(), register.getValue());
        }
        return new MultiRegister(registers, options);
    }

    @Override
    public @Nullable Model<PersistentMap> withNilAsAbsent() {
        return options.nilRead() == NilRead.UNSTATED ? new MultiRegister(initial, options.withNilAsAbsent()) : null;
    }

    @Override
    public boolean observes(Operation operation) {
        return operation.ok()
                && steps(operation).stream()
                        .map(step -> parts(operation, step))
                        .anyMatch(
                                step -> !isWrite(step) && (step.get(2) != null || options.nilRead() == NilRead.ABSENT));
    }

    @Override
    public PersistentMap initial() {
        return initial;
    }

    @Override
    public @Nullable Object initialValue(Object register) {
        return initial.get(register);
    }

    @Override
    public Footprint footprint(Operation operation) {
        Footprint footprint = new Footprint(new LinkedHashMap<>(), new LinkedHashMap<>());
        for (Object step : steps(operation)) {
            List<?> parts = parts(operation, step);
            Object register = parts.get(1);
            Object value = parts.get(2);
            if (isWrite(parts)) {
                footprint.leaves().put(register, value);
            } else if (operation.ok()
                    && !footprint.leaves().containsKey(register)
                    && (value != null || options.nilRead() == NilRead.ABSENT)) {
                footprint.requires().put(register, value);
            }
        }
        return footprint;
    }

    /**
     * Omits each indeterminate transaction whose writes no read has seen. Removing it from a valid order changes no
     * read, and the search would otherwise try it at every later point.
     */
    @Override
    public List<Partition> partitions(History history) {
        List<Partition> partitions = new ArrayList<>();
        history.byKey().forEach((key, operations) -> {
            operations.forEach(TransactionSteps::of);
            Set<List<?>> unseen = new HashSet<>();
            operations.stream()
                    .filter(each -> each.outcome() == Outcome.UNKNOWN)
                    .forEach(each -> entries(each, true).forEach(unseen::add));
            if (!unseen.isEmpty()) {
                operations.stream()
                        .filter(Operation::ok)
                        .forEach(each -> entries(each, false).forEach(unseen::remove));
            }
            List<Operation> relevant = operations.stream()
                    .filter(each -> each.outcome() != Outcome.UNKNOWN
                            || !entries(each, true).allMatch(unseen::contains))
                    .toList();
            partitions.add(new Partition(key, this, relevant));
        });
        return partitions;
    }

    /** Returns the pairs of a register and a value that a transaction writes, or those that it reads. */
    private static Stream<List<?>> entries(Operation operation, boolean written) {
        return steps(operation).stream()
                .map(step -> parts(operation, step))
                .filter(parts -> isWrite(parts) == written)
                .map(parts -> parts.subList(1, 3));
    }

    @Override
    public @Nullable Object object(Operation operation) {
        TransactionSteps.of(operation); // the online checker has no partitions
        return operation.key();
    }

    @Override
    public Views<PersistentMap> views(Collection<Operation> operations) {
        return new Registers();
    }

    @Override
    public boolean readOnly(Operation operation) {
        return steps(operation).stream().noneMatch(step -> step instanceof List<?> parts && isWrite(parts));
    }

    @Override
    public @Nullable PersistentMap step(PersistentMap state, Operation operation) {
        PersistentMap next = state;
        boolean possible = true;
        for (Object step : steps(operation)) {
            List<?> parts = parts(operation, step);
            if (isWrite(parts)) {
                next = next.with(parts.get(1), ModelErrors.notNil(operation, parts.get(2)));
            } else {
                possible &= !operation.ok() || isRead(next.get(parts.get(1)), parts.get(2));
            }
        }
        return possible ? next : null;
    }

    private static List<?> steps(Operation operation) {
        if (!operation.function().equals("txn")) {
            throw ModelErrors.unknown(operation, "txn");
        }
        Object value = operation.output() == null ? operation.input() : operation.output();
        if (value instanceof List<?> steps) {
            return steps;
        }
        throw ModelErrors.value(operation, "a list of steps", value);
    }

    private static List<?> parts(Operation operation, @Nullable Object step) {
        if (step instanceof List<?> parts && parts.size() == 3 && parts.get(1) != null) {
            boolean write = isWrite(parts) && parts.get(2) != null;
            if (write || isNamed(parts, "read", "r")) {
                return parts;
            }
        }
        if (step instanceof List<?> other && isNamed(other, "append", "append")) {
            throw new IllegalArgumentException("event " + operation.invoked().event() + " of process "
                    + operation.client()
                    + ": register models do not support appends in transactions; use --model list-append");
        }
        throw ModelErrors.value(operation, "steps [:read k v] or [:write k v]", step);
    }

    private static boolean isWrite(List<?> parts) {
        return isNamed(parts, "write", "w");
    }

    private static boolean isNamed(List<?> parts, String name, String abbreviation) {
        String named = parts.isEmpty() ? null : ModelErrors.name(parts.get(0));
        return name.equals(named) || abbreviation.equals(named);
    }

    private boolean isRead(@Nullable Object value, @Nullable Object read) {
        return read == null ? options.nilRead() != NilRead.ABSENT || value == null : read.equals(value);
    }

    /** Views the object as if it had only some of its registers, which makes a violation easier to explain. */
    private final class Registers implements Views<PersistentMap> {
        @Override
        public Collection<?> elements(Operation operation) {
            return steps(operation).stream()
                    .map(step -> parts(operation, step).get(1))
                    .distinct()
                    .toList();
        }

        @Override
        public Model<PersistentMap> model(Set<?> elements) {
            return MultiRegister.this;
        }

        @Override
        public @Nullable Operation operation(Operation operation, Set<?> elements) {
            List<?> seen = steps(operation).stream()
                    .filter(step -> elements.contains(parts(operation, step).get(1)))
                    .toList();
            if (seen.isEmpty()) {
                return null;
            }
            return operation.output() == null
                    ? operation.asking(seen)
                    : operation.asking(null).ended(Outcome.OK, seen);
        }
    }
}
