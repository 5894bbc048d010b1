package dev.ariadne.checker.search;

import dev.ariadne.checker.model.RegistersModel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Guides the search for an order of transactions on registers by the reads that are still to come. A transaction must not
 * overwrite a value that a later read requires, unless another write can restore that value in time. States count as
 * equal if they differ only in values that no later read requires.
 */
final class RegisterLookahead implements WingGongLowe.Guide {
    private static final int NONE = -1;

    private final Columns columns;
    private final boolean[] linearized;

    /** For each operation, the versions that it requires, and those that it leaves. */
    private final Version[][] requires;

    private final Version[][] leaves;

    /** The versions that the linearized operations have overwritten, oldest first. */
    private final List<Version> overwritten = new ArrayList<>();

    private int hash;

    private static final class Register {
        final Map<@Nullable Object, Version> versions = new HashMap<>();
        Version current;

        Register(@Nullable Object initial, int number) {
            current = new Version(this, number);
            versions.put(initial, current);
        }
    }

    /** One value of one register. */
    private static final class Version {
        final Register register;
        final int hash;

        /** The readers in order of completion, and the writers in order of invocation. */
        final Pending readers = new Pending();

        final Pending writers = new Pending();

        Version(Register register, int number) {
            this.register = register;
            long mixed = (number + 1) * 0x9E3779B97F4A7C15L;
            hash = Long.hashCode((mixed ^ (mixed >>> 29)) * 0xBF58476D1CE4E5B9L);
        }
    }

    /** A list of operations, with a cursor. Invariant: all operations before the cursor are linearized. */
    private static final class Pending {
        final List<Integer> operations = new ArrayList<>(1);
        private int cursor;

        /** Returns the first operation that is not linearized, or {@link #NONE}. */
        int first(boolean[] linearized) {
            while (cursor < operations.size() && linearized[operations.get(cursor)]) {
                cursor++;
            }
            return cursor < operations.size() ? operations.get(cursor) : NONE;
        }

        /** Moves the cursor back if it has passed an operation that is no longer linearized. */
        void restore(int operation, Comparator<Integer> order) {
            while (cursor > 0 && order.compare(operations.get(cursor - 1), operation) >= 0) {
                cursor--;
            }
        }
    }

    private final Comparator<Integer> byCompletion;
    private int versionCount;

    RegisterLookahead(RegistersModel<?> model, Columns columns) {
        this.columns = columns;
        byCompletion = Comparator.comparingInt(operation -> columns.completed[operation]);
        linearized = new boolean[columns.size];
        requires = new Version[columns.size][];
        leaves = new Version[columns.size][];
        Map<Object, Register> registers = new HashMap<>();
        for (int operation = 0; operation < columns.size; operation++) {
            RegistersModel.Footprint footprint = model.footprint(columns.operations[operation]);
            requires[operation] = versions(footprint.requires(), model, registers);
            leaves[operation] = versions(footprint.leaves(), model, registers);
            for (Version version : leaves[operation]) {
                version.writers.operations.add(operation);
            }
        }
        for (int event : columns.events) {
            if (event < 0) {
                Arrays.stream(requires[~event]).forEach(version -> version.readers.operations.add(~event));
            }
        }
    }

    private Version[] versions(
            Map<Object, @Nullable Object> values, RegistersModel<?> model, Map<Object, Register> registers) {
        List<Version> versions = new ArrayList<>();
        values.forEach((name, value) -> {
            Register register =
                    registers.computeIfAbsent(name, any -> new Register(model.initialValue(name), versionCount++));
            versions.add(register.versions.computeIfAbsent(value, any -> new Version(register, versionCount++)));
        });
        return versions.toArray(Version[]::new);
    }

    /** Indeterminate transactions then take effect early. Otherwise they accumulate, and every dead end tries them all. */
    @Override
    public boolean triesOldestFirst() {
        return true;
    }

    @Override
    public boolean enter(int operation) {
        hash -= hashOfRegisters(operation);
        linearized[operation] = true;
        boolean isPromising = true;
        for (Version version : leaves[operation]) {
            Version old = version.register.current;
            isPromising &= old == version || !isIrreplaceable(old);
            overwritten.add(old);
            version.register.current = version;
        }
        hash += hashOfRegisters(operation);
        return isPromising;
    }

    @Override
    public void leave(int operation) {
        hash -= hashOfRegisters(operation);
        linearized[operation] = false;
        for (Version version : leaves[operation]) {
            Version old = overwritten.remove(overwritten.size() - 1);
            old.register.current = old;
            version.writers.restore(operation, Comparator.naturalOrder());
        }
        for (Version version : requires[operation]) {
            version.readers.restore(operation, byCompletion);
        }
        hash += hashOfRegisters(operation);
    }

    @Override
    public int classOf(int state) {
        return hash & Integer.MAX_VALUE;
    }

    private boolean isIrreplaceable(Version version) {
        int reader = version.readers.first(linearized);
        int writer = version.writers.first(linearized);
        return reader != NONE
                && (writer == NONE
                        || columns.operations[writer].invoked().event() > columns.operations[reader].deadline());
    }

    /** Returns the share of the hash that belongs to the registers of an operation. */
    private int hashOfRegisters(int operation) {
        int sum = 0;
        for (Version version : leaves[operation]) {
            sum += hashOf(version.register);
        }
        for (Version version : requires[operation]) {
            boolean isCounted = false;
            for (Version written : leaves[operation]) {
                isCounted |= written.register == version.register;
            }
            sum += isCounted ? 0 : hashOf(version.register);
        }
        return sum;
    }

    private int hashOf(Register register) {
        return register.current.readers.first(linearized) == NONE ? 0 : register.current.hash;
    }
}
