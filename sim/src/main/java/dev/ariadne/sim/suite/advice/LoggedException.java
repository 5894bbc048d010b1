package dev.ariadne.sim.suite.advice;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An exception whose stack trace a process has printed. A cause is a separate exception.
 *
 * @param type the name of its class
 * @param text its first line, from that name on
 * @param isUncaught whether it has ended a thread
 */
record LoggedException(String type, String text, boolean isUncaught, List<StackTraceElement> stack) {
    private static final Pattern HEADER =
            Pattern.compile("(?<![\\w$.])((?:[\\w$]++\\.)++[\\w$]*(?:Exception|Error))(?:: .*|$)");
    private static final Pattern FRAME =
            Pattern.compile("\\s+at (?:\\S*/)?([^\\s/(]+)\\.([^.(]+)\\(([^:)]*)(?::(\\d{1,9}))?\\).*");

    static List<LoggedException> allIn(String log) {
        List<LoggedException> all = new ArrayList<>();
        LoggedException latest = null;
        for (String line : log.lines().toList()) {
            Matcher frame = FRAME.matcher(line);
            Matcher header = HEADER.matcher(line);
            if (frame.matches()) {
                if (latest != null) {
                    int number = frame.group(4) == null ? -1 : Integer.parseInt(frame.group(4));
                    latest.stack.add(new StackTraceElement(frame.group(1), frame.group(2), frame.group(3), number));
                }
            } else if (header.find()) {
                boolean isUncaught = line.substring(0, header.start()).contains("Exception in thread \"");
                latest = new LoggedException(header.group(1), header.group(), isUncaught, new ArrayList<>());
                all.add(latest);
            } else if (latest != null && !latest.stack.isEmpty()) {
                latest = null; // the lines before the first frame continue the message
            }
        }
        return all;
    }
}
