package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.model.Cell;
import dev.ariadne.checker.model.CellModel;
import dev.ariadne.checker.report.Anomaly.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Classifies an anomaly of a single-value object, such as a register. It looks at the {@link Core} and at the other
 * operations that wrote or observed the same values.
 */
final class CellAnomaly {
    /** The size of the largest core that is examined for a write that took effect twice. */
    private static final int DOUBLE_EFFECT_MAX = 16;

    private static final int NAMED_MAX = 5;

    private final CellModel model;

    /** All operations on the object, including failed ones and those after the violation. */
    private final List<Operation> all;

    private final Core core;
    private final Operation failing;

    /** The core without the failing operation. */
    private final List<Operation> others;

    private CellAnomaly(CellModel model, List<Operation> all, Core core) {
        this.model = model;
        this.all = all;
        this.core = core;
        this.failing = core.failing();
        this.others = core.operations().stream()
                .filter(operation -> !operation.equals(failing))
                .toList();
    }

    /** Returns the anomaly, or null if it matches none of the named kinds. */
    static @Nullable Anomaly of(CellModel model, List<Operation> all, Core core) {
        CellAnomaly cell = new CellAnomaly(model, all, core);
        Cell seen = model.access(cell.failing).requires();
        if (seen == null) {
            return null;
        }
        return switch (cell.others.size()) {
            case 0 -> cell.fromNowhere(seen);
            case 1 -> cell.twoOperations(seen, cell.others.get(0));
            default -> cell.several(seen);
        };
    }

    /**
     * Classifies a violation that consists only of the failing operation, which saw a value that no write could have
     * produced early enough.
     */
    private @Nullable Anomaly fromNowhere(Cell seen) {
        List<Operation> leaving = leaving(seen);
        if (model.initial().equals(seen)) {
            return null;
        }
        if (!leaving.isEmpty()) {
            Operation first = leaving.get(0);
            if (first.invoked().event() < failing.deadline()) {
                return null;
            }
            return new Anomaly(
                    Kind.READ_FROM_THE_FUTURE,
                    Labels.subject(failing) + " saw " + value(seen) + " and completed at event " + failing.deadline()
                            + ", but the first write of that value, " + Labels.subject(first)
                            + ", was not invoked until event " + first.invoked().event() + "." + wasThereBefore(seen),
                    List.of(first));
        }
        for (Operation operation : all) {
            if (operation.outcome() == Outcome.FAIL
                    && operation.invoked().event() < failing.deadline()
                    && seen.equals(model.access(operation).leaves())) {
                return new Anomaly(
                        Kind.FAILED_OPERATION_TOOK_EFFECT,
                        Labels.subject(failing) + " saw " + value(seen) + ", but the only write of that value, "
                                + Labels.subject(operation) + ", failed.",
                        List.of(operation));
            }
        }
        return new Anomaly(
                Kind.VALUE_NEVER_WRITTEN,
                Labels.subject(failing) + " saw " + value(seen) + ", but no operation writes that value."
                        + otherwiseThere(seen));
    }

    /** Returns a hint that explains how an operation might have observed a value that was never written. */
    private String otherwiseThere(Cell seen) {
        String spelling = TypeMismatch.hint(failing, all);
        return spelling.isEmpty() ? wasThereBefore(seen) : spelling;
    }

    /**
     * Returns a hint that the user should specify the initial value. There is no hint if the user has specified one, or
     * if a write had already replaced it.
     */
    private String wasThereBefore(Cell seen) {
        boolean known = !model.initial().equals(Cell.NOTHING) || seen.equals(Cell.NOTHING);
        boolean replaced = all.stream()
                .anyMatch(operation -> operation.ok()
                        && operation.deadline() < failing.invoked().event()
                        && model.access(operation).leaves() != null);
        return known || replaced
                ? ""
                : " If it was present when recording began, specify the initial state (--initial " + value(seen)
                        + " or --initial unknown).";
    }

    private @Nullable Anomaly twoOperations(Cell seen, Operation other) {
        CellModel.Access access = model.access(other);
        if (replaces(failing, seen) && replaces(other, seen)) {
            return lostUpdate(seen);
        }
        Cell newer = access.leaves() == null ? access.requires() : access.leaves();
        if (newer == null
                || newer.equals(seen)
                || other.deadline() > failing.invoked().event()) {
            return null;
        }
        String sentence = Labels.subject(failing) + ", invoked at event "
                + failing.invoked().event() + ", saw " + value(seen) + ", although " + Labels.subject(other)
                + " had completed at event " + other.deadline() + ". No operation can have written " + value(seen)
                + " in between.";
        if (access.leaves() == null || isSeen(newer, other)) {
            return new Anomaly(Kind.STALE_READ, sentence);
        }
        String unseen = sentence + " No operation ever saw " + value(newer);
        return isLost(other, seen)
                ? new Anomaly(Kind.LOST_WRITE, unseen + ".")
                : new Anomaly(Kind.STALE_READ, unseen + ", so the history does not show whether that write survived.");
    }

    /**
     * Returns whether there is evidence that a write which no operation saw is gone. One client's reads of an older
     * value are not enough, because a lagging replica returns the same. The evidence is an update that built on the
     * older value, or that all later reads found the object empty, or that they all returned the older value to
     * several clients.
     */
    private boolean isLost(Operation write, Cell older) {
        if (replaces(failing, older)) {
            return true;
        }
        List<Operation> later = all.stream()
                .filter(operation -> operation.ok() && operation.invoked().event() > write.deadline())
                .filter(operation -> model.access(operation).requires() != null)
                .toList();
        long clients = later.stream().map(Operation::process).distinct().count();
        return (older.equals(Cell.NOTHING) || clients > 1)
                && later.stream()
                        .allMatch(operation ->
                                older.equals(model.access(operation).requires()));
    }

    private @Nullable Anomaly several(Cell seen) {
        if (core.operations().stream().allMatch(operation -> replaces(operation, seen))) {
            return lostUpdate(seen);
        }
        List<Operation> leaving = leaving(seen);
        if (leaving.size() != 1
                || others.size() > DOUBLE_EFFECT_MAX
                || model.initial().equals(seen)) {
            return null;
        }
        Operation writer = leaving.get(0);
        for (Operation first : others) {
            for (Operation between : others) {
                if (seen.equals(model.access(first).requires())
                        && first.deadline() < between.invoked().event()
                        && between.deadline() < failing.invoked().event()
                        && between.invoked().event() < writer.deadline()
                        && showsOther(between, seen)) {
                    return new Anomaly(
                            Kind.DOUBLE_EFFECT,
                            Labels.subject(first) + " saw " + value(seen) + ", "
                                    + Labels.subject(between) + " came after it, and then " + Labels.subject(failing)
                                    + " saw " + value(seen) + " again, but that value was written only once, by "
                                    + Labels.subject(writer) + ".",
                            List.of(writer));
                }
            }
        }
        return null;
    }

    private Anomaly lostUpdate(Cell value) {
        List<Operation> operations = core.operations();
        List<String> names = new ArrayList<>();
        operations.stream().limit(NAMED_MAX).map(Labels::subject).forEach(names::add);
        if (operations.size() > NAMED_MAX) {
            names.add(operations.size() - NAMED_MAX + " more");
        }
        return new Anomaly(
                Kind.LOST_UPDATE,
                String.join(" and ", names) + " " + (names.size() == 2 ? "both" : "all") + " replaced " + value(value)
                        + ", but that value was not written often enough.");
    }

    /** Returns whether the operation requires {@code value} and writes a different one. */
    private boolean replaces(Operation operation, Cell value) {
        CellModel.Access access = model.access(operation);
        return value.equals(access.requires()) && access.leaves() != null && !value.equals(access.leaves());
    }

    private boolean showsOther(Operation operation, Cell value) {
        CellModel.Access access = model.access(operation);
        Cell shown = access.leaves() == null ? access.requires() : access.leaves();
        return shown != null && !shown.equals(value);
    }

    /** Returns whether another operation observed {@code value} after {@code writer} was invoked. */
    private boolean isSeen(Cell value, Operation writer) {
        return all.stream()
                .anyMatch(operation -> operation.ok()
                        && !operation.equals(writer)
                        && operation.deadline() > writer.invoked().event()
                        && value.equals(model.access(operation).requires()));
    }

    /** Returns the operations that write {@code value}, except failed ones and the failing operation. */
    private List<Operation> leaving(Cell value) {
        return all.stream()
                .filter(operation -> operation.outcome() != Outcome.FAIL && !operation.equals(failing))
                .filter(operation ->
                        Objects.equals(value, model.access(operation).leaves()))
                .toList();
    }

    private String value(Cell cell) {
        return Labels.shorten(Labels.clean(model.describe(cell)));
    }
}
