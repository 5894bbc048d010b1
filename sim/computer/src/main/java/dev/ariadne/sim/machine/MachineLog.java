package dev.ariadne.sim.machine;

import java.util.ArrayDeque;
import java.util.List;

/** The lines that all processes of a machine have printed. Only the end of a very long log is kept. */
final class MachineLog {
    private static final int CHARS_MAX = 8 << 20;

    private final ArrayDeque<String> lines = new ArrayDeque<>();
    private long chars;
    private long dropped;

    void add(String line) {
        lines.add(line);
        chars += line.length() + 1;
        while (chars > CHARS_MAX) {
            chars -= lines.remove().length() + 1;
            dropped++;
        }
    }

    String text() {
        StringBuilder text = new StringBuilder(dropped == 0 ? "" : "[" + dropped + " earlier lines were dropped]\n");
        lines.forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }

    /** Returns the last lines, without stack frames, which would crowd out the messages. */
    List<String> tail(int count) {
        List<String> messages = lines.stream()
                .filter(line -> !line.isBlank() && !line.startsWith("\tat ") && !line.startsWith("\t... "))
                .toList();
        return messages.subList(Math.max(0, messages.size() - count), messages.size());
    }
}
