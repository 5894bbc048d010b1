package dev.ariadne.sim.debug;

import dev.ariadne.sim.debug.StateLoss.Use;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

/** A long-lived field or local variable of one process. */
final class StateVariable {
    final StateLoss.Variable id;

    /** Null for a local variable. */
    private final @Nullable Field field;

    /** The latest known value. The field itself is no longer readable when its process has ended. */
    @Nullable
    Object value;

    /** The last change after the startup. */
    @Nullable
    Use lastChange;

    /** Whether the process has read or overwritten the variable after its startup. */
    boolean isUsed;

    /** The value with which the process began to work, or null if it is unknown or not portable. */
    @Nullable
    String initialValue;

    /** Whether the startup has changed the variable after it had read a file or received data. */
    boolean isRestored;

    StateVariable(StateLoss.Variable id, @Nullable Field field) {
        this.id = id;
        this.field = field;
    }

    /** Gives the variable the value of an earlier process, if that is possible. */
    void take(@Nullable Object earlier, @Nullable Object owner) {
        if (!PortableValues.copyContents(earlier, value) && field != null && !Modifier.isFinal(field.getModifiers())) {
            try {
                field.set(owner, earlier);
                value = earlier;
            } catch (IllegalAccessException | IllegalArgumentException otherType) {
                // The variable keeps its value, so the caller does not count it as kept.
            }
        }
    }
}
