package dev.ariadne.sim.nemesis;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * What a handler of an event-driven program has done, without its data: the event, the labels that it has sent, and whether it has submitted a job.
 * The shapes of a run form a tree, so that a handler finds its shape without building a text. The syntax is that of {@link Fault.AtHandler}.
 */
final class HandlerShape {
    static final String JOB = "job";
    static final String RECEIVE = "receive";

    private static final Pattern SYNTAX = Pattern.compile("[\\w-]+(:[\\w-]+)?(>[\\w,-]+)?");

    /** The messages with one label on one link. */
    record Flow(int from, int to, String label) {}

    /**
     * A handler that has finished.
     *
     * @param previous the time of the node's previous handler of this shape, or −1
     * @param flows the message that it has received, if any, and the messages that it has sent
     */
    record Handled(int node, HandlerShape shape, long time, long previous, List<Flow> flows) {}

    final String text;

    /** The number of handlers that have had this shape, on all nodes. */
    long count;

    /** The latest handler of this shape on each node that has had one. */
    final List<Handled> latest = new ArrayList<>();

    private final boolean isBoot;
    private final List<String> effects;
    private final Map<String, HandlerShape> longer = new LinkedHashMap<>();

    HandlerShape(String event) {
        this(event, List.of());
    }

    private HandlerShape(String text, List<String> effects) {
        this.text = text;
        this.effects = effects;
        isBoot = text.startsWith("started");
    }

    /** Returns the shape with a further effect. A repeated effect counts once, so a broadcast has the shape of one message. */
    HandlerShape with(String effect) {
        HandlerShape next = longer.get(effect);
        if (next == null) {
            List<String> all = new ArrayList<>(effects);
            all.add(effect);
            next = effects.contains(effect)
                    ? this
                    : new HandlerShape(text + (effects.isEmpty() ? ">" : ",") + effect, all);
            longer.put(effect, next);
        }
        return next;
    }

    /** Records a handler of this shape that a node has just finished. */
    Handled finished(int node, long now, List<Flow> flows) {
        count++;
        for (int i = 0; i < latest.size(); i++) {
            Handled previous = latest.get(i);
            if (previous.node == node) {
                Handled next = new Handled(node, this, now, previous.time, flows);
                latest.set(i, next);
                return next;
            }
        }
        latest.add(new Handled(node, this, now, -1, flows));
        return latest.get(latest.size() - 1);
    }

    boolean hasEffects() {
        return !effects.isEmpty();
    }

    boolean isBoot() {
        return isBoot;
    }

    /** Returns whether the event is the result of a job. */
    boolean isResult() {
        return text.startsWith("answer");
    }

    boolean hasJob() {
        return effects.contains(JOB);
    }

    /** Returns the first word of a label, or "_" if it begins with none. The rest of a label often has the message's data. */
    static String wordOf(String label) {
        int end = 0;
        while (end < label.length() && (isWordPart(label.charAt(end)) || joinsWords(label, end))) {
            end++;
        }
        return end == 0 ? "_" : label.substring(0, end);
    }

    private static boolean isWordPart(char c) {
        return c < 128 && (Character.isLetterOrDigit(c) || c == '_');
    }

    private static boolean joinsWords(String label, int at) {
        return label.charAt(at) == '-' && at + 1 < label.length() && Character.isLetter(label.charAt(at + 1));
    }

    static boolean isValid(String text) {
        return SYNTAX.matcher(text).matches();
    }

    /** Returns a predicate such as "receives PUT and sends ACK". */
    static String describe(String text) {
        List<String> parts = Splitter.on('>').splitToList(text);
        List<String> verbs = new ArrayList<>();
        verbs.add(
                switch (parts.get(0)) {
                    case "started" -> "has booted";
                    case "send" -> "boots";
                    case "answer" -> "gets the result of a job";
                    case "timer" -> "handles a timer";
                    case "reset" -> "loses a connection";
                    default ->
                        parts.get(0).startsWith(RECEIVE + ":")
                                ? parts.get(0).replace(RECEIVE + ":", "receives ")
                                : "handles an event";
                });
        for (String effect :
                parts.size() == 1 ? List.<String>of() : Splitter.on(',').splitToList(parts.get(1))) {
            verbs.add(effect.equals(JOB) ? "submits a job" : "sends " + effect);
        }
        return String.join(" and ", verbs);
    }
}
