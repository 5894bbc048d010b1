package dev.ariadne.sim.loading;

import dev.ariadne.sim.hook.classes.InitHooks;
import dev.ariadne.sim.hook.classes.InstanceFields;
import dev.ariadne.sim.hook.classes.StaticFields;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.WaitingThreads;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The copies of one class's static state. The class's fields hold one copy at a time. */
final class ClassState {
    /** The static state of the class for one owner. */
    static final class Copy {
        /** A process, {@link InitHooks#TEST}, or {@link InitHooks#READY} if the test and all processes share this copy. */
        Object owner;

        boolean hasFailed;

        /** The values of the static fields, and of the fields of each enum constant, while the class holds another copy. */
        @Nullable
        Object[] saved = {};

        /** The thread that has run the initializer, or null for the test. */
        @Nullable
        SimThread initializer;

        /** The checksums of the fields at the end of the initializer. The map is empty for a library. */
        Map<String, Long> initial = Map.of();

        private final List<@Nullable Object[]> savedConstants = new ArrayList<>();

        Copy(Object owner) {
            this.owner = owner;
        }
    }

    /** A constant of an enum with state. All copies use the same object, with their own values in its fields. */
    @SuppressWarnings("ArrayRecordComponent") // the records are never compared
    record EnumConstant(
            Object object, InstanceFields layout, @Nullable Object[] firstValues) {}

    final Class<?> type;
    final StaticFields fields;
    final List<Copy> copies = new ArrayList<>(1);
    final WaitingThreads waiting = new WaitingThreads();

    /** The objects that the test's initializer has assigned to the final fields, by field name. */
    final Map<String, Object> constantsOfTest = new LinkedHashMap<>();

    /** For each constant of the test, a thread of the last process that has received it. */
    final Map<String, SimThread> borrowers = new LinkedHashMap<>();

    /** The constants of the test that several processes have used at the same time. */
    final Set<String> sharedConstants = new TreeSet<>();

    /** The copy that a process has used last, or null if the test does not see its own copy instead. */
    @Nullable
    Copy bypassed;

    /** The changes that the test does not see, or null if a process has used the class since the test's last access. */
    @Nullable
    List<StateChanges.Hidden> hidden;

    /** In the order of their ordinals. The list is empty unless the class is an enum with state. */
    final List<EnumConstant> enumConstants = new ArrayList<>();

    /** The copy whose values are in the fields. */
    @Nullable
    Copy current;

    /** The copy that was current before an inspection initialized a copy of its own. */
    @Nullable
    Copy displaced;

    /** The copy whose initializer is running. */
    @Nullable
    Copy running;

    /** The simulated thread that runs the initializer. */
    @Nullable
    SimThread runner;

    ClassState(Class<?> type) {
        this.type = type;
        fields = new StaticFields(type);
    }

    /** Returns the copy that an owner uses, or null if the owner has not initialized the class. */
    @Nullable
    Copy find(Object owner) {
        for (int i = 0; i < copies.size(); i++) {
            Copy copy = copies.get(i);
            if (copy.owner == owner || copy.owner == InitHooks.READY) {
                return copy;
            }
        }
        return null;
    }

    /** Returns a copy's values by field name. A field of an enum's constants has one value for each constant. */
    Map<String, List<@Nullable Object>> values(Copy copy) {
        Map<String, List<@Nullable Object>> values = new LinkedHashMap<>();
        @Nullable Object[] statics = copy == current ? fields.save() : copy.saved;
        List<String> names = fields.names();
        for (int i = 0; i < statics.length; i++) {
            values.computeIfAbsent(names.get(i), any -> new ArrayList<>()).add(statics[i]);
        }
        for (int i = 0; i < (copy == current ? enumConstants : copy.savedConstants).size(); i++) {
            EnumConstant constant = enumConstants.get(i);
            @Nullable
            Object[] own = copy == current ? constant.layout.save(constant.object) : copy.savedConstants.get(i);
            for (int j = 0; j < own.length; j++) {
                values.computeIfAbsent(constant.layout.fields.get(j).getName(), any -> new ArrayList<>())
                        .add(own[j]);
            }
        }
        values.keySet().removeIf(name -> name.startsWith("$")); // the caches of compilers and the probes of JaCoCo
        return values;
    }

    void swapIn(Copy copy) {
        if (copy == current) {
            return;
        }
        swapOut();
        fields.restore(copy.saved);
        for (int i = 0; i < copy.savedConstants.size(); i++) {
            enumConstants.get(i).layout.restore(enumConstants.get(i).object, copy.savedConstants.get(i));
        }
        fields.mark(copy == running || copy.hasFailed ? null : copy.owner);
        current = copy;
    }

    void swapOut() {
        if (current != null) {
            current.saved = fields.save();
            current.savedConstants.clear();
            for (EnumConstant constant : enumConstants) {
                current.savedConstants.add(constant.layout.save(constant.object));
            }
            current = null;
            fields.clear();
        }
    }

    /** Makes the current copy the only one, which the test and all processes use from now on. */
    void share(Copy copy) {
        copy.owner = InitHooks.READY;
        copies.removeIf(other -> other != copy);
        fields.mark(copy == running ? null : copy.owner);
    }

    /** Returns the class to its uninitialized state. */
    void reset() {
        fields.clear();
        copies.clear();
        constantsOfTest.clear();
        borrowers.clear();
        sharedConstants.clear();
        bypassed = null;
        hidden = null;
        enumConstants.clear();
        current = null;
        displaced = null;
        running = null;
        runner = null;
    }
}
