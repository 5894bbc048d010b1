package dev.ariadne.sim.story;

import dev.ariadne.sim.nemesis.FaultDescription;
import dev.ariadne.sim.world.Event;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes events for readers who do not know the simulator. */
public final class Sentences {
    private static final Pattern RECORD = Pattern.compile("(\\w+)\\[(.*)]");

    /** Fields that add nothing: the sender and the receiver, which are shown separately, and false or null values. */
    private static final Pattern REDUNDANT = Pattern.compile("(?:from|to)=\\d++|\\w++=(?:false|null)");

    /** Matches only the last character of the name. A search for the whole name would take quadratic time in a long hexadecimal value. */
    private static final Pattern IS_TRUE = Pattern.compile("(\\w)=true");

    private static final Pattern UNCHANGED = Pattern.compile(" [a-z-]+=(?:0|0\\.0|false)(?= |$)");

    /** Durations in the text of a fault, including the arguments of a latency distribution. */
    private static final Pattern NANOS =
            Pattern.compile("(?<=(?:for|down|gap|event|duplicate-after|by)=)\\d+|(?<=[(,])\\d{4,}");

    private final LongFunction<String> names;

    /** The results of {@link #brief}. A message has the same text when it is sent, when it arrives, and when it is repeated. */
    private final Map<String, String> briefs = new LinkedHashMap<>();

    /** @param names returns the name of a process or client, given its ID */
    public Sentences(LongFunction<String> names) {
        this.names = names;
    }

    /** Returns the process of an event, or the sender and receiver of a message; empty for a global event. */
    public String who(Event event) {
        if (event.isOfMessage()) {
            String to = names.apply(event.object());
            return names.apply(event.subject()) + " → " + (to.startsWith("node ") ? to.substring(5) : to);
        }
        return event.subject() == 0 ? "" : names.apply(event.subject());
    }

    /** Returns a short description of an event. */
    public String what(Event event) {
        String text = briefs.computeIfAbsent(event.text(), Sentences::brief);
        return switch (event.type()) {
            case NEMESIS -> "FAULT " + FaultDescription.of(event, fault -> FaultDescription.of(fault, names));
            case ARRIVE -> text;
            case SEND -> "sent: " + text;
            case CUT -> "cut off: " + text;
            case LOSE -> "lost: " + text;
            case HOLD -> "held back: " + text;
            case RESET -> "lost by a reset: " + text;
            case OVERFLOW -> "dropped by a full link: " + text;
            case NOBODY -> "receiver is down: " + text;
            case CRASH -> event.isPowerLoss() ? "loses power" : "is killed";
            case POWER_LOSS -> "loses power while it is down";
            case LOST -> "lost from " + event.text();
            case START ->
                event.isFirstStart()
                        ? "starts"
                        : "restarts, incarnation " + event.lifecycle().incarnation();
            case BOOT -> event.text().equals(Event.BOOTED) ? "is up" : "fails to start";
            case ROLE, NOTE, HEAL, OUT, ERR -> text;
            case PAUSE -> "is paused";
            case RESUME -> "resumes";
            case HALT -> "stops: " + event.lifecycle().reason();
            case FAIL -> "fails: " + event.lifecycle().reason();
            case BOOT_FAIL -> "fails to start: " + event.lifecycle().reason();
            case INVOKE -> "requests: " + text;
            case OUTCOME -> "receives: " + text;
            case WRITE -> "writes " + event.text();
            case SYNC -> "syncs " + event.text();
            case INTERRUPTED -> "interrupted by the crash: " + event.text();
            case OPERATION -> event.text();
            case TIMER -> "a timer fires";
            case VIOLATION -> "BROKEN " + event.failedCheck().name();
            default -> event.kind() + (text.isEmpty() ? "" : " " + text);
        };
    }

    /** Returns the plan text of a fault without its zero and false fields, and with units on its durations. */
    public static String fault(String text) {
        return NANOS.matcher(UNCHANGED.matcher(text).replaceAll(""))
                .replaceAll(match -> compact(Long.parseLong(match.group())));
    }

    private static String compact(long nanos) {
        if (nanos < 1_000) {
            return nanos + "ns";
        }
        long micros = nanos / 1_000;
        return micros >= 1_000_000 && micros % 10_000 == 0 ? number(micros / 1e6) + "s" : number(micros / 1e3) + "ms";
    }

    private static String number(double value) {
        return value == Math.rint(value) ? String.format(Locale.ROOT, "%.0f", value) : String.valueOf(value);
    }

    /** Shortens the result of a record's {@code toString} to its name and its informative fields. */
    static String brief(String text) {
        Matcher record = RECORD.matcher(text);
        if (!record.matches()) {
            return text;
        }
        StringBuilder brief = new StringBuilder(record.group(1));
        Matcher redundant = REDUNDANT.matcher("");
        String fields = record.group(2) + ", ";
        for (int start = 0; start < fields.length(); ) {
            String field = fields.substring(start, fields.indexOf(", ", start));
            start += field.length() + 2;
            if (!redundant.reset(field).matches()) {
                brief.append(' ')
                        .append(field.contains("=true") ? IS_TRUE.matcher(field).replaceAll("$1") : field);
            }
        }
        return brief.toString().strip();
    }
}
