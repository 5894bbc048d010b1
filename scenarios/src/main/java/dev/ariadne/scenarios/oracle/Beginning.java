package dev.ariadne.scenarios.oracle;

import dev.ariadne.kvstore.machine.KvState;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The initial state that a replacement cluster inherits from its predecessor.
 *
 * @param last the last entry that the state includes
 * @param model a model that has applied the same entries as {@code state}
 * @param takenBack the keys that are rolled back because they were changed after the inherited state was saved. Each
 *     key maps to its restored value, or to null if the restored state lacks the key. All other keys are unchanged.
 */
public record Beginning(EntryId last, KvState state, ModelMachine model, Map<Bytes, @Nullable Bytes> takenBack) {
    public Beginning {
        takenBack = Collections.unmodifiableMap(takenBack);
    }
}
