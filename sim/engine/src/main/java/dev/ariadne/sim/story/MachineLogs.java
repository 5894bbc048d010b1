package dev.ariadne.sim.story;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Builds a log for each machine of a traced run: what its programs printed, and when they started and ended. */
public final class MachineLogs {
    private static final ImmutableSet<EventKind> PRINTED = Sets.immutableEnumSet(EventKind.OUT, EventKind.ERR);
    private static final ImmutableSet<EventKind> LIFECYCLE = Sets.immutableEnumSet(
            EventKind.START,
            EventKind.CRASH,
            EventKind.LOST,
            EventKind.HALT,
            EventKind.FAIL,
            EventKind.BOOT_FAIL,
            EventKind.POWER_LOSS,
            EventKind.PAUSE,
            EventKind.RESUME,
            EventKind.UNCAUGHT,
            EventKind.EXIT);

    private MachineLogs() {}

    /** Returns the text of each log by the name of its machine. Each line begins with the simulated time in seconds. */
    public static Map<String, String> of(Chronicle chronicle) {
        Sentences sentences = new Sentences(chronicle::nameOf);
        Map<Long, StringBuilder> logs = new TreeMap<>();
        for (Event event : chronicle.events()) {
            boolean isPrinted = PRINTED.contains(event.type());
            if (isPrinted || LIFECYCLE.contains(event.type())) {
                logs.computeIfAbsent(event.subject(), any -> new StringBuilder())
                        .append(String.format(
                                Locale.ROOT,
                                "%4d.%06d %s %s\n",
                                event.time() / 1_000_000_000,
                                event.time() / 1_000 % 1_000_000,
                                isPrinted ? event.kind() : "---",
                                isPrinted ? event.text() : sentences.what(event)));
            }
        }
        Map<String, String> byName = new LinkedHashMap<>();
        logs.forEach((id, log) -> {
            if (chronicle.isMachine(id)) {
                byName.put(chronicle.nameOf(id), log.toString());
            }
        });
        return byName;
    }
}
