package dev.ariadne.checker.model;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.model.ModelOptions.NilRead;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A set. {@code add v} and {@code remove v} may return true or false to report whether they changed it; any other
 * output is ignored. {@code read} returns all elements, as a set or as a list in any order.
 */
final class ElementSet implements SetModel<PersistentMap> {
    private final List<?> first;
    private final PersistentMap initial;
    private final ModelOptions options;

    ElementSet(Collection<?> initial, ModelOptions options) {
        PersistentMap elements = PersistentMap.EMPTY;
        for (Object element : initial) {
            elements = elements.with(element, true);
        }
        this.first = Collections.unmodifiableList(new ArrayList<>(initial));
        this.initial = elements;
        this.options = options;
    }

    @Override
    public @Nullable Model<PersistentMap> withNilAsAbsent() {
        return options.nilRead() == NilRead.UNSTATED ? new ElementSet(first, options.withNilAsAbsent()) : null;
    }

    @Override
    public boolean observes(Operation operation) {
        Change change = change(operation);
        return change == null ? read(operation).sees() != null : change.changes() != null;
    }

    @Override
    public PersistentMap initial() {
        return initial;
    }

    @Override
    public Collection<?> elements() {
        return first;
    }

    @Override
    public @Nullable Growth growth(Operation operation) {
        if (operation.function().equals("read")) {
            return read(operation);
        }
        boolean adds = operation.function().equals("add") && saw(operation, true);
        return adds ? Growth.add(ModelErrors.notNil(operation, operation.argument())) : null;
    }

    @Override
    public @Nullable Change change(Operation operation) {
        boolean adds = operation.function().equals("add");
        if (!adds && !operation.function().equals("remove")) {
            return null;
        }
        Boolean changes = saw(operation, true) == saw(operation, false) ? null : (Boolean) saw(operation, true);
        return new Change(ModelErrors.notNil(operation, operation.argument()), adds, changes);
    }

    private Growth read(Operation operation) {
        if (operation.output() instanceof Collection<?> read) {
            return Growth.read(read);
        }
        if (operation.output() != null) {
            throw ModelErrors.value(operation, "a set or a list as its output", operation.output());
        }
        return options.foundNothing(operation) ? Growth.read(List.of()) : Growth.NONE;
    }

    @Override
    public Views<PersistentMap> views(Collection<Operation> operations) {
        return new Members();
    }

    @Override
    public boolean readOnly(Operation operation) {
        return operation.function().equals("read");
    }

    @Override
    public @Nullable PersistentMap step(PersistentMap elements, Operation operation) {
        return switch (operation.function()) {
            case "add" -> {
                Object element = ModelErrors.notNil(operation, operation.argument());
                yield saw(operation, elements.get(element) == null) ? elements.with(element, true) : null;
            }
            case "remove" -> {
                Object element = ModelErrors.notNil(operation, operation.argument());
                yield saw(operation, elements.get(element) != null) ? elements.without(element) : null;
            }
            case "read" -> isRead(elements, operation) ? elements : null;
            default -> throw ModelErrors.unknown(operation, "add, remove, read");
        };
    }

    /**
     * Returns whether the output agrees with {@code change}, which says whether the set changed. Jepsen's clients
     * return the input as the output, which is consistent with both cases.
     */
    private static boolean saw(Operation operation, boolean change) {
        boolean told = operation.output() instanceof Boolean
                && operation.input() != null
                && !operation.input().equals(operation.output());
        return !told || Boolean.valueOf(change).equals(operation.output());
    }

    private boolean isRead(PersistentMap elements, Operation operation) {
        Collection<?> read = read(operation).sees();
        if (read == null) {
            return true;
        }
        if (read.size() < elements.size()) {
            return false;
        }
        Set<?> distinct = read instanceof Set<?> set ? set : new LinkedHashSet<>(read);
        return distinct.size() == elements.size()
                && distinct.stream().allMatch(element -> elements.get(element) != null);
    }

    @Override
    public String describe(PersistentMap elements) {
        return elements.keys().stream().map(Values::print).collect(Collectors.joining(" ", "#{", "}"));
    }

    @Override
    public String explain(PersistentMap elements, Operation operation) {
        if (!operation.function().equals("read")) {
            Object element = ModelErrors.notNil(operation, operation.argument());
            String there = elements.get(element) == null ? " is not in the set" : " is in the set";
            return "it returns " + operation.output() + ", but " + Values.print(element) + there;
        }
        Collection<?> read = operation.output() instanceof Collection<?> seen ? seen : List.of();
        for (Object element : read) {
            if (elements.get(element) == null) {
                return "it returns " + Values.print(element) + ", which is not in the set";
            }
        }
        for (Object element : elements.keys()) {
            if (!read.contains(element)) {
                return "it does not return " + Values.print(element) + ", which is in the set";
            }
        }
        return SetModel.super.explain(elements, operation);
    }

    /** Views the set as if it had only some of its elements, which makes a violation easier to explain. */
    private final class Members implements Views<PersistentMap> {
        @Override
        public Collection<?> elements(Operation operation) {
            if (!operation.function().equals("read")) {
                return List.of(ModelErrors.notNil(operation, operation.argument()));
            }
            return operation.output() instanceof Collection<?> read ? read : List.of();
        }

        @Override
        public Model<PersistentMap> model(Set<?> elements) {
            return new ElementSet(first.stream().filter(elements::contains).toList(), options);
        }

        @Override
        public @Nullable Operation operation(Operation operation, Set<?> elements) {
            if (!operation.function().equals("read")) {
                return elements.contains(operation.argument()) ? operation : null;
            }
            if (!(operation.output() instanceof Collection<?> read)) {
                return operation;
            }
            List<?> seen = read.stream().filter(elements::contains).toList();
            return operation.ended(Outcome.OK, seen);
        }
    }
}
