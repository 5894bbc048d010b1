package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.edn.Tagged;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Detects and splits values that are pairs {@code [key value]}, Jepsen's notation for independent keys. */
@Internal
public final class KeyedValues {
    private KeyedValues() {}

    /**
     * Returns whether the values are evidently pairs of key and value. That requires all values to be pairs, and at
     * least one operation that would make no sense on a single object. There are three such operations. The first is a
     * read invoked with {@code [key nil]}, and the second is a transaction {@code [key steps]}. The third is a
     * compare-and-set {@code [key [from to]]}, unless {@code key} could be the expected value of a register that holds
     * pairs.
     *
     * @param initial the object's initial value, or null
     */
    public static boolean areIn(History history, @Nullable Object initial) {
        boolean keyedRead = false;
        boolean plainRead = false;
        boolean keyedCas = false;
        for (Operation operation : history.operations()) {
            if (!fits(operation)) {
                return false;
            }
            List<?> pair = pair(operation.input());
            if (pair == null) {
                plainRead = true;
            } else if (operation.function().equals("cas")) {
                Object key = pair.get(0);
                keyedCas |= key != null && pair(key) == null && !key.equals(initial);
            } else {
                boolean steps =
                        pair.get(1) instanceof List<?> list && !list.isEmpty() && list.get(0) instanceof List<?>;
                keyedRead |= pair.get(1) == null || (steps && !(pair.get(0) instanceof List<?>));
            }
        }
        return keyedCas || (keyedRead && !plainRead);
    }

    /** Returns whether the history is ambiguous: its values are all pairs, which may or may not consist of a key and a value. */
    public static boolean mayBeIn(History history) {
        boolean written = false;
        boolean observed = false;
        for (Operation operation : history.operations()) {
            if (!fits(operation)) {
                return false;
            }
            written |= operation.input() != null;
            observed |= operation.function().equals("cas") || (operation.input() == null && operation.output() != null);
        }
        return written && observed;
    }

    /** Returns whether an operation has the shape that it would have in a keyed history. */
    private static boolean fits(Operation operation) {
        List<?> pair = pair(operation.argument());
        if (operation.key() != null || pair == null) {
            return operation.key() == null && operation.argument() == null;
        }
        return !operation.function().equals("cas") || pair(pair.get(1)) != null;
    }

    /**
     * Returns the history with each pair split into a key and a value. An operation whose key was never recorded had no
     * observable effect and is dropped.
     */
    public static History apart(History history) {
        List<Operation> apart = new ArrayList<>(history.operations().size());
        for (Operation operation : history.operations()) {
            if (operation.key() != null) {
                apart.add(operation);
                continue;
            }
            List<?> asked = pair(operation.input());
            List<?> told = pair(operation.output());
            List<?> keyed = asked == null ? told : asked;
            if (keyed != null) {
                apart.add(operation.about(
                        keyed.get(0), asked == null ? null : asked.get(1), answer(operation, keyed, told)));
            }
        }
        return new History(apart);
    }

    private static @Nullable Object answer(Operation operation, List<?> keyed, @Nullable List<?> told) {
        if (told == null) {
            return operation.response();
        }
        if (!Objects.equals(told.get(0), keyed.get(0))) {
            throw new IllegalArgumentException("process " + operation.client() + " invoked on key "
                    + EdnWriter.excerpt(keyed.get(0)) + " at event "
                    + operation.invoked().event()
                    + " and completes on key " + EdnWriter.excerpt(told.get(0)));
        }
        return told.get(1);
    }

    static @Nullable List<?> pair(@Nullable Object value) {
        Object untagged = value instanceof Tagged tagged ? tagged.value() : value;
        return untagged instanceof List<?> list && list.size() == 2 ? list : null;
    }
}
