package dev.ariadne.sim.schedule;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A send or a disk call, together with its chain of callers. The statements of a transaction are therefore different steps, although one line
 * of a driver sends them all.
 *
 * @param id a hash of the callers. If one call makes several operations in a row, the later ones have a suffix such as {@code .2}.
 * @param lines the frames of the user's code, the innermost first
 * @param code a checksum of the lines and class files of all callers in the user's code, including those that {@code lines} omits
 */
public record Step(String id, List<StackTraceElement> lines, boolean isDisk, long code) {
    /** The value of a peer for a disk call, or for a send to any peer. Machines are numbered from 1. */
    public static final int NO_PEER = 0;

    private static final int LINES_NAMED = 3;
    private static final Pattern SITE = Pattern.compile("(.*)@(\\p{XDigit}{8}(?:\\.\\d+)?)(?:>(\\d{1,9}))?\\*?");

    /**
     * The name of a step in a plan, such as {@code Wire.java:45<Shop.java:14@5f3a9c01>2}.
     *
     * @param lines only describe the step, and do not select it
     * @param isOfRole whether any similar machine that passes the step can take the place of the one that the plan names, as the next leader
     *     does. The name then ends with an asterisk.
     */
    public record Name(List<String> lines, String id, int peer, boolean isOfRole) {
        /** Returns whether the site of a plan line names a step, as opposed to a single instruction. */
        public static boolean matches(String site) {
            return SITE.matcher(site).matches();
        }

        public static Name parse(String site) {
            Matcher parts = SITE.matcher(site);
            checkArgument(parts.matches(), "'%s' is not the name of a step.", site);
            return new Name(
                    parts.group(1).isEmpty()
                            ? List.of()
                            : List.of(parts.group(1).split("<")),
                    parts.group(2),
                    parts.group(3) == null ? NO_PEER : Integer.parseInt(parts.group(3)),
                    site.endsWith("*"));
        }

        @Override
        public String toString() {
            return String.join("<", lines) + "@" + id + (peer == NO_PEER ? "" : ">" + peer) + (isOfRole ? "*" : "");
        }
    }

    /** Returns the suffix of the ID, or an empty string for the first operation of a call. */
    public String repetition() {
        return id.contains(".") ? id.substring(id.indexOf('.')) : "";
    }

    /** Returns the name under which a plan selects this step when it sends to the given peer. */
    public Name name(int peer, boolean isOfRole) {
        List<String> callers = callingLines(lines).stream()
                .map(line -> line.replaceAll("\\s", "_"))
                .toList();
        return new Name(callers, id, peer, isOfRole);
    }

    /** Returns the innermost line and its nearest callers. Callers in other files take precedence, because I/O is often done by a helper class. */
    public static List<String> callingLines(List<StackTraceElement> frames) {
        List<StackTraceElement> inOtherFiles = frames.stream()
                .filter(frame ->
                        !Objects.equals(frame.getFileName(), frames.get(0).getFileName()))
                .toList();
        return Stream.concat(frames.stream().limit(1), (inOtherFiles.isEmpty() ? frames : inOtherFiles).stream())
                .map(Step::line)
                .distinct()
                .limit(LINES_NAMED)
                .toList();
    }

    /** Returns text such as {@code Ledger.java:21}. */
    public static String line(StackTraceElement frame) {
        String file = frame.getFileName() == null ? frame.getClassName() : frame.getFileName();
        // A thread that waits to enter a synchronized method has no line.
        return file + ":" + (frame.getLineNumber() < 0 ? frame.getMethodName() : frame.getLineNumber());
    }
}
