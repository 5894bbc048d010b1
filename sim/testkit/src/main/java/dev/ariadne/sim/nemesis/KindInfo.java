package dev.ariadne.sim.nemesis;

import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Describes a {@link FaultKind}. The table in {@code docs/faults.md} is generated from {@link #all}.
 *
 * @param usual when {@link Faults#usual} has the kind
 * @param places the steps at which the sweep tries the kind
 */
@Internal
public record KindInfo(FaultKind kind, String effect, Need need, Usual usual, List<Place> places) {
    /** The part of a test without which a kind cannot occur. */
    public enum Need {
        NOTHING,
        /** A victim that can be restarted, because the fault can end its process. */
        SERVER,
        /** Any two machines. */
        LINK,
        TWO_SERVERS,
        /** Two servers, and a role from {@link Faults#targeting}. */
        ROLE,
        /** A built-in scenario, whose faults can begin before its servers start. */
        SCENARIO;

        boolean includesLink() {
            return this == LINK || this == TWO_SERVERS || this == ROLE;
        }
    }

    public enum Usual {
        ALWAYS,
        WITH_PEERS,
        WITH_FILES,
        NEVER,
    }

    /** A send, a change to a file, or a read of a file. */
    public enum Place {
        SEND,
        CHANGE,
        READ,
    }

    /** Returns all kinds, in the order of the {@link Usual} constants. Saved seeds depend on the order of the usual kinds. */
    public static List<KindInfo> all() {
        return FaultFamilies.kinds();
    }

    static KindInfo row(FaultKind kind, String effect, Need need, Usual usual, Place... places) {
        return new KindInfo(kind, effect, need, usual, List.of(places));
    }

    public static KindInfo of(FaultKind kind) {
        return all().stream().filter(row -> row.kind == kind).findFirst().orElseThrow();
    }
}
