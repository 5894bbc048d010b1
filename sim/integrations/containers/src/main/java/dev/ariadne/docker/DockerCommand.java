package dev.ariadne.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.story.JsonText;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The program {@code docker}. It does its work on the calling thread, and returns a process that has already exited. */
public final class DockerCommand implements Function<List<String>, Process> {
    /** Called by reflection. */
    public DockerCommand() {}

    @Override
    public Process apply(List<String> words) {
        List<String> arguments = words.subList(Math.min(2, words.size()), words.size());
        List<?> lines = switch (words.size() < 2 ? "" : words.get(1)) {
            case "version" -> List.of(Daemon.VERSION);
            case "context" ->
                List.of(Map.of("Name", "default", "Current", true, "DockerEndpoint", "unix:///var/run/docker.sock"));
            case "inspect" ->
                arguments.stream()
                        .flatMap(id -> Daemon.INSTANCE.find(id).stream())
                        .map(Container::inspect)
                        .toList();
            case "compose" -> ComposeCommand.run(arguments);
            default -> throw Daemon.unsupported("the command '" + String.join(" ", words) + "'");
        };
        return new Exited(lines.stream()
                .map(line -> (line instanceof String text ? text : JsonText.of(line)) + "\n")
                .collect(Collectors.joining()));
    }

    private static final class Exited extends Process {
        private final InputStream output;

        Exited(String output) {
            this.output = new ByteArrayInputStream(output.getBytes(UTF_8));
        }

        @Override
        public OutputStream getOutputStream() {
            return OutputStream.nullOutputStream();
        }

        @Override
        public InputStream getInputStream() {
            return output;
        }

        @Override
        public InputStream getErrorStream() {
            return InputStream.nullInputStream();
        }

        @Override
        public int waitFor() {
            return 0;
        }

        @Override
        public int exitValue() {
            return 0;
        }

        @Override
        public void destroy() {}
    }
}
