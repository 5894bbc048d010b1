package dev.ariadne.sim.engine.cause;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.observe.CodePath;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Origin;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes the activities of a run, with the lines of the user's code that are responsible for them. I/O is often done by helper classes, whose lines say little. */
final class Places {
    private static final int CALLING_FILES_MAX = 2;

    /** Bounds the steps before an activity that are searched for those of its thread. */
    private static final int STEPS_MAX = 500;

    private final Chronicle run;
    private final List<CodePath> paths;

    Places(Chronicle run) {
        this.run = run;
        paths = run.attachments(CodePath.class);
    }

    /** Returns the innermost line of an origin, and the nearest callers in other files. */
    static String callSite(Origin origin) {
        Set<String> files = new TreeSet<>();
        String callers = origin.frames().stream()
                .filter(frame -> files.add(String.valueOf(frame.getFileName())))
                .skip(1)
                .limit(CALLING_FILES_MAX)
                .map(Origin::line)
                .collect(Collectors.joining(", "));
        return origin.line() + (callers.isEmpty() ? "" : " (called from " + callers + ")");
    }

    /** Returns the source lines of an origin, the innermost first. */
    static String stack(Origin origin) {
        return String.join(", called from ", Step.callingLines(origin.frames()));
    }

    /** Returns whether two activities have the same frames of the user's code. */
    static boolean isSameStack(Activity one, Activity other) {
        return one.origin().frames().equals(other.origin().frames());
    }

    /** Describes an activity as a clause in the past tense, such as {@code wrote "note 1" to notes.txt}. */
    String action(Activity activity) {
        return action(activity, 0);
    }

    /** @param skipped the number of characters at the start of the data that are not worth quoting */
    String action(Activity activity, int skipped) {
        String payload = Excerpts.payload(activity.text());
        String data = Excerpts.isBinary(activity.text())
                ? Quantities.count(activity.bytes(), "byte")
                : Excerpts.quote(skipped > 0 ? "..." + payload.substring(skipped) : payload);
        String peer = run.nameOf(activity.peer());
        return switch (activity.kind()) {
            case REQUEST -> "sent " + data + " to " + peer;
            case RESPONSE -> "responded " + data + " to " + peer;
            case RECEIVE -> "received " + data + " from " + peer;
            case WRITE -> "wrote " + data + " to " + activity.target();
            case RENAME -> "renamed " + activity.target() + " to " + activity.text();
            case CONNECT -> "began to connect to " + peer;
            case ACCEPT -> "accepted a connection from " + peer;
            case STAT -> "examined " + activity.target();
            case CLOSE -> "closed its connection to " + peer;
            case CREATE -> "created " + activity.target();
            case SYNC -> "synced " + activity.target();
            case READ -> "read " + activity.target();
            case TRUNCATE -> "truncated " + activity.target() + " to " + Quantities.count(activity.position(), "byte");
            case DELETE -> "deleted " + activity.target();
            case TIMEOUT -> "timed out" + (activity.peer() == 0 ? "" : " waiting for " + peer);
            case DISCONNECT -> "lost its connection to " + peer + " (" + activity.text() + ")";
            default -> activity.description();
        };
    }

    String describe(Activity activity) {
        return action(activity) + (activity.origin().frames().isEmpty() ? "" : " at " + of(activity));
    }

    String of(Activity activity) {
        return handlerOf(activity)
                .map(handler -> activity.origin().line() + " (returned from " + handler + ")")
                .orElseGet(() -> callSite(activity.origin()));
    }

    /** If a server's general loop has sent a response, returns the last line that the thread executed in the file of its handler. */
    Optional<SourceLine> handlerOf(Activity response) {
        List<StackTraceElement> frames = response.origin().frames();
        if (response.kind() != Activity.Kind.RESPONSE
                || frames.stream()
                                .map(StackTraceElement::getFileName)
                                .distinct()
                                .count()
                        != 1) {
            return Optional.empty();
        }
        String loopFile = frames.get(0).getFileName();
        List<SourceLine> outside = paths.stream()
                .flatMap(path -> stepsBefore(path, response).stream())
                .map(CodePath.Step::line)
                .filter(line -> !isIn(line, loopFile))
                .toList();
        return Lists.reverse(outside).stream()
                .filter(line -> isIn(line, outside.get(0).frame().getFileName()))
                .findFirst();
    }

    /** Returns the latest steps of the thread that has performed an activity, or none if it belongs to another process. */
    static List<CodePath.Step> stepsBefore(CodePath process, Activity activity) {
        String line = activity.origin().line();
        List<CodePath.Step> steps = process.machine() == activity.machine() ? process.steps() : List.of();
        int index = Iterables.indexOf(
                steps,
                step -> step.time() == activity.time() && step.line().toString().equals(line));
        return steps.subList(Math.max(0, index - STEPS_MAX), Math.max(0, index)).stream()
                .filter(step -> step.thread() == steps.get(index).thread())
                .toList();
    }

    private static boolean isIn(SourceLine line, @Nullable String file) {
        return Objects.equals(line.frame().getFileName(), file);
    }

    /** Names a method without its package, and without the number of a lambda, which depends on the compiler. */
    static String method(StackTraceElement frame) {
        String type = frame.getClassName();
        return type.substring(type.lastIndexOf('.') + 1) + "." + methodName(frame);
    }

    static String methodName(StackTraceElement frame) {
        return frame.getMethodName().replaceFirst("^lambda\\$(.*)\\$\\d+$", "$1");
    }
}
