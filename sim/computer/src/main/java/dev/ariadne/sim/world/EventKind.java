package dev.ariadne.sim.world;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The kinds of events that Ariadne's analyses and renderers distinguish. A trace accepts any other name too, and such an event has the kind
 * {@link #OTHER}. The labels are part of a run's hash, so they must not change.
 */
@Internal
public enum EventKind {
    // Messages, from the subject to the object.
    SEND("send"),
    ARRIVE("arrive"),
    /** A partition drops a message. */
    CUT("cut"),
    /** A lossy link drops a message. */
    LOSE("lose"),
    /** A clogged link delays a message. */
    HOLD("hold"),
    RESET("reset"),
    OVERFLOW("overflow"),
    /** A message reaches a process that is down. */
    NOBODY("nobody"),

    // The lifecycle of a process.
    START("start"),
    BOOT("boot"),
    BOOT_FAIL("boot-fail"),
    CRASH("crash"),
    /** A machine loses power while its process is down. If the process is running, the event is a {@link #CRASH}. */
    POWER_LOSS("power-loss"),
    /** A process ends itself. */
    HALT("halt"),
    /** A process ends with an exception. */
    FAIL("fail"),
    PAUSE("pause"),
    RESUME("resume"),
    UNCAUGHT("uncaught"),
    EXIT("exit"),

    // The work of a process.
    TIMER("timer"),
    OUT("out"),
    ERR("err"),
    /** A replica changes its role, for example to leader. */
    ROLE("role"),
    /** Any other event of a consensus algorithm. */
    CORE("core"),

    // Disks.
    JOB("job"),
    DISK("disk"),
    OPEN("open"),
    LIST("list"),
    SIZE("size"),
    READ("read"),
    WRITE("write"),
    SYNC("sync"),
    SYNC_DIRECTORY("sync-dir"),
    CREATE("create"),
    RENAME("rename"),
    DELETE("delete"),
    /** A crash discards data. */
    LOST("lost"),
    /** A crash happens during a disk call. */
    INTERRUPTED("interrupted"),
    /** The test reads a file. The text is its path. */
    INSPECT("inspect"),

    // The operations of a client.
    INVOKE("invoke"),
    OUTCOME("outcome"),
    /** An invocation or a completion of a contradicting operation. Only reports have such events. */
    OPERATION("operation"),

    // The whole run.
    /** A fault begins. The event's value is the fault. */
    NEMESIS("nemesis"),
    /** All active faults end. */
    HEAL("heal"),
    NOTE("note"),
    VIOLATION("violation"),

    /** An event that is only displayed, such as one that a test records. {@link Event#kind} returns its name. */
    OTHER("");

    private static final ImmutableMap<String, EventKind> BY_LABEL =
            Maps.uniqueIndex(List.of(values()), EventKind::label);

    private final String label;

    EventKind(String label) {
        this.label = label;
    }

    static EventKind of(String label) {
        EventKind known = BY_LABEL.get(label);
        return known == null ? OTHER : known;
    }

    /** Returns the name of this kind in traces. */
    public String label() {
        return label;
    }

    boolean isOfMessage() {
        return switch (this) {
            case SEND, ARRIVE, CUT, LOSE, HOLD, RESET, OVERFLOW, NOBODY -> true;
            default -> false;
        };
    }

    /** Returns whether events of this kind change the state of a process. */
    boolean isChange() {
        return switch (this) {
            case NEMESIS, START, CRASH, HALT, FAIL, BOOT_FAIL, PAUSE, RESUME, ROLE, HEAL, UNCAUGHT, EXIT -> true;
            default -> false;
        };
    }

    /** Returns whether a task of the world can begin with an event of this kind. */
    boolean beginsTask() {
        return this == ARRIVE || this == TIMER || this == INVOKE;
    }
}
