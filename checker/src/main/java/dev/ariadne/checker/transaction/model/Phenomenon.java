package dev.ariadne.checker.transaction.model;

import static dev.ariadne.checker.transaction.model.ConsistencyModel.CONSISTENT_VIEW;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.CURSOR_STABILITY;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.READ_ATOMIC;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.READ_COMMITTED;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.READ_UNCOMMITTED;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.REPEATABLE_READ;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.SNAPSHOT_ISOLATION;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.STRICT_SERIALIZABLE;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.STRONG_READ_COMMITTED;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.STRONG_READ_UNCOMMITTED;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.STRONG_SESSION_READ_COMMITTED;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.STRONG_SESSION_READ_UNCOMMITTED;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.STRONG_SESSION_SERIALIZABLE;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.STRONG_SESSION_SNAPSHOT_ISOLATION;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.STRONG_SNAPSHOT_ISOLATION;
import static dev.ariadne.checker.transaction.model.ConsistencyModel.UPDATE_ATOMIC;

import com.google.common.collect.ImmutableList;
import dev.ariadne.checker.transaction.graph.Cycle;
import dev.ariadne.checker.transaction.graph.CycleClass;
import dev.ariadne.checker.transaction.graph.Graph.Time;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/** The anomalies that consistency models forbid, worst first. The names are those of Adya (1999) and Elle. */
public enum Phenomenon {
    GARBAGE_READ("garbage-read", "a list holds an element that no transaction appended", READ_UNCOMMITTED),
    DUPLICATE_ELEMENTS("duplicate-elements", "a read returned an element twice", READ_UNCOMMITTED),
    CYCLIC_VERSIONS(
            "cyclic-versions",
            "the versions of a key form a cycle, each written after the previous one was read",
            READ_COMMITTED),
    INCOMPATIBLE_ORDER("incompatible-order", "reads of a key disagree about the order of its elements", READ_COMMITTED),
    THIN_AIR_READ("thin-air-read", "a read returned a value that no transaction wrote", READ_COMMITTED),
    G1A("G1a", "aborted read: a committed transaction read a write of an aborted one", READ_COMMITTED),
    DIRTY_UPDATE("dirty-update", "a committed transaction built on a write of an aborted one", READ_COMMITTED),
    G1B("G1b", "intermediate read: a transaction read a value that its writer later replaced", READ_COMMITTED),
    FUTURE_READ("future-read", "a transaction read a value that it wrote only later", READ_COMMITTED),
    INTERNAL("internal", "a transaction disagrees with its own reads and writes", READ_ATOMIC),
    LOST_UPDATE(
            "lost-update", "transactions read the same version and each replaced it", CURSOR_STABILITY, UPDATE_ATOMIC),

    G0("G0", "write cycle", READ_UNCOMMITTED),
    G1C("G1c", "circular information flow", READ_COMMITTED),
    G_SINGLE_ITEM("G-single-item", "read skew: a cycle with one antidependency", CONSISTENT_VIEW, REPEATABLE_READ),
    G_NONADJACENT_ITEM(
            "G-nonadjacent-item",
            "a cycle with several antidependencies, none of them next to another",
            SNAPSHOT_ISOLATION,
            REPEATABLE_READ),
    G2_ITEM("G2-item", "write skew: a cycle with antidependencies next to each other", REPEATABLE_READ),

    G0_PROCESS("G0-process", "write cycle through process order", STRONG_SESSION_READ_UNCOMMITTED),
    G1C_PROCESS("G1c-process", "circular information flow through process order", STRONG_SESSION_READ_COMMITTED),
    G_SINGLE_ITEM_PROCESS(
            "G-single-item-process", "read skew through process order", STRONG_SESSION_SNAPSHOT_ISOLATION),
    G_NONADJACENT_ITEM_PROCESS(
            "G-nonadjacent-item-process",
            "nonadjacent antidependencies through process order",
            STRONG_SESSION_SNAPSHOT_ISOLATION),
    G2_ITEM_PROCESS("G2-item-process", "write skew through process order", STRONG_SESSION_SERIALIZABLE),

    G0_REALTIME("G0-realtime", "write cycle through real-time order", STRONG_READ_UNCOMMITTED),
    G1C_REALTIME("G1c-realtime", "circular information flow through real-time order", STRONG_READ_COMMITTED),
    G_SINGLE_ITEM_REALTIME("G-single-item-realtime", "read skew through real-time order", STRONG_SNAPSHOT_ISOLATION),
    G_NONADJACENT_ITEM_REALTIME(
            "G-nonadjacent-item-realtime",
            "nonadjacent antidependencies through real-time order",
            STRONG_SNAPSHOT_ISOLATION),
    G2_ITEM_REALTIME("G2-item-realtime", "write skew through real-time order", STRICT_SERIALIZABLE);

    private final String title;
    private final String meaning;
    private final ImmutableList<ConsistencyModel> excluded;

    Phenomenon(String title, String meaning, ConsistencyModel... excluded) {
        this.title = title;
        this.meaning = meaning;
        this.excluded = ImmutableList.copyOf(excluded);
    }

    /** Returns the name that Elle uses in its results. */
    public String title() {
        return title;
    }

    /** Returns a short description. */
    public String meaning() {
        return meaning;
    }

    /** Returns the weakest models that forbid this anomaly. */
    public List<ConsistencyModel> excluded() {
        return excluded;
    }

    /** Returns the anomaly for a class of cycle and a kind of time. */
    @Internal
    public static Phenomenon of(CycleClass kind, Time time) {
        String name = switch (kind) {
            case G0 -> "G0";
            case G1C -> "G1C";
            case G_SINGLE -> "G_SINGLE_ITEM";
            case G_NONADJACENT -> "G_NONADJACENT_ITEM";
            case G2 -> "G2_ITEM";
        };
        return valueOf(time == Time.NONE ? name : name + "_" + time.name());
    }

    /** Returns the anomaly that a cycle shows. */
    @Internal
    public static Phenomenon of(Cycle cycle) {
        return of(cycle.kind(), cycle.time());
    }
}
