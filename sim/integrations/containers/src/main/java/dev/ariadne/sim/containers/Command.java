package dev.ariadne.sim.containers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.linux.server.Texts;
import java.util.List;
import java.util.Map;

/**
 * A command that runs in a container.
 *
 * @param environment the variables in addition to those of the container
 */
public record Command(List<String> words, Map<String, String> environment, String user, String directory) {
    /** The exit status and the output of a command. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Result(int status, byte[] output, byte[] errors) {
        static Result success(String output) {
            return new Result(0, output.getBytes(UTF_8), new byte[0]);
        }

        /** Returns the end of the error output, in one line. */
        String lastErrors() {
            List<String> lines = new String(errors, UTF_8).lines().toList();
            return Texts.clip(String.join(" ", lines.subList(Math.max(0, lines.size() - 4), lines.size())), 500);
        }
    }

    String line() {
        return String.join(" ", words);
    }
}
