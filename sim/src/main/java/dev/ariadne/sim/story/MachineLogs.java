package dev.ariadne.sim.story;

import com.google.common.collect.ImmutableSet;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Builds a log for each machine of a traced run: what its programs printed, and when they started and ended. */
public final class MachineLogs {
    private static final ImmutableSet<String> PRINTED = ImmutableSet.of("out", "err");
    private static final ImmutableSet<String> LIFECYCLE = ImmutableSet.of(
            "start", "crash", "lost", "halt", "fail", "boot-fail", "power-loss", "pause", "resume", "uncaught", "exit");

    private MachineLogs() {}

    /** Returns the text of each log by the name of its machine. Each line begins with the simulated time in seconds. */
    public static Map<String, String> of(Chronicle chronicle) {
        Sentences sentences = new Sentences(chronicle::nameOf);
        Map<Long, StringBuilder> logs = new TreeMap<>();
        for (Event event : chronicle.events()) {
            boolean isPrinted = PRINTED.contains(event.kind());
            if (isPrinted || LIFECYCLE.contains(event.kind())) {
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
