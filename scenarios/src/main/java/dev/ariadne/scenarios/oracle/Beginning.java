package dev.ariadne.scenarios.oracle;

import dev.ariadne.kvstore.machine.KvState;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The initial state that a replacement cluster inherits from its predecessor. */
public final class Beginning {
    private final EntryId last;
    private final KvState state;
    private final ModelMachine model;
    private final Map<Bytes, @Nullable Bytes> takenBack;

    /** @param model a model that has applied the same entries as {@code state} */
    Beginning(EntryId last, KvState state, ModelMachine model, Map<Bytes, @Nullable Bytes> takenBack) {
        this.last = last;
        this.state = state;
        this.model = model;
        this.takenBack = Collections.unmodifiableMap(takenBack);
    }

    /** Returns the last entry that the state includes. */
    public EntryId last() {
        return last;
    }

    public KvState state() {
        return state;
    }

    /**
     * Returns the keys that are rolled back because they were changed after the inherited state was saved. Each key
     * maps to its restored value, or to null if the restored state lacks the key. All other keys are unchanged.
     */
    public Map<Bytes, @Nullable Bytes> takenBack() {
        return takenBack;
    }

    ModelMachine model() {
        return model;
    }
}
