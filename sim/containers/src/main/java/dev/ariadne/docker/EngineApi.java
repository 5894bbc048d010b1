package dev.ariadne.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.dockerjava.transport.DockerHttpClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/** Serves the requests of Docker's Engine API on the calling thread. */
final class EngineApi implements DockerHttpClient {
    private static final Pattern OF_CONTAINER = Pattern.compile("/containers/(\\d+)(.*)");

    /** Matches the commands that only test whether a server is ready. They succeed, because a start returns only when the server is ready. So do those with which Testcontainers initiates a replica set. */
    private static final Pattern READINESS_CHECK = Pattern.compile(
            ".*/proc/net/tcp.*|(/bin/sh -c )?(pg_isready[^;&|]*|redis-cli ping|mysqladmin [^;&|]*ping[^;&|]*)"
                    + "|(?s:sh -c mongosh .*(rs\\.initiate\\(\\);|isMaster).*)");

    private static final Map<String, Object> VERSION = Map.of(
            "Version", Daemon.VERSION,
            "ServerVersion", Daemon.VERSION,
            "ApiVersion", "1.48",
            "OperatingSystem", "Ariadne",
            "OSType", "linux",
            "Os", "linux",
            "Arch", "amd64",
            "Architecture", "amd64",
            "MemTotal", 1L << 32);

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Reply(int getStatusCode, byte[] body) implements Response {
        static final Reply EMPTY = new Reply(200, new byte[0]);

        static Reply of(Object document) {
            return new Reply(200, Documents.json(document).getBytes(UTF_8));
        }

        @Override
        public Map<String, List<String>> getHeaders() {
            return Map.of();
        }

        @Override
        public InputStream getBody() {
            return new ByteArrayInputStream(body);
        }

        @Override
        public void close() {}
    }

    @Override
    public Response execute(Request request) {
        String path = URI.create(request.path()).getPath().replaceFirst("^/v[\\d.]+", "");
        Matcher ofContainer = OF_CONTAINER.matcher(path);
        try {
            if (!ofContainer.matches()) {
                return serveDaemon(request, path);
            }
            Container container = Daemon.INSTANCE.find(ofContainer.group(1)).orElse(null);
            return container == null
                    ? new Reply(404, "No such container".getBytes(UTF_8))
                    : serveContainer(request, container, ofContainer.group(2));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Reply serveDaemon(Request request, String path) throws IOException {
        String route = request.method() + " "
                + path.replaceFirst("^/(images|exec|networks)/(?!json$|create$).+?(/json|/start)?$", "/$1/*$2");
        return switch (route) {
            case "GET /info", "GET /version" -> Reply.of(VERSION);
            case "GET /_ping", "POST /exec/*/start", "DELETE /networks/*" -> Reply.EMPTY;
            case "GET /images/json", "GET /containers/json", "GET /networks" -> Reply.of(List.of());
            case "GET /images/*/json" -> inspectImage(path.replaceAll("^/images/|/json$", ""));
            case "POST /images/create" -> Reply.of(Map.of("status", "Status: Image is up to date"));
            case "POST /containers/create" -> Reply.of(Map.of("Id", create(body(request)).id));
            case "POST /networks/create" -> Reply.of(Map.of("Id", "simulated")); // all machines share one network
            case "GET /exec/*/json" -> Reply.of(Map.of("ExitCode", 0, "Running", false));
            default -> throw Daemon.unsupported("the request " + route);
        };
    }

    private static Reply serveContainer(Request request, Container container, String path) throws IOException {
        String route = request.method() + " " + path;
        switch (route) {
            case "GET /json" -> {
                return Reply.of(container.inspect());
            }
            case "GET /logs" -> {
                return standardOutput(container.log());
            }
            case "POST /exec" -> {
                return createExec(Documents.strings(body(request).get("Cmd")));
            }
            case "PUT /archive" -> copyFiles(request, container);
            case "POST /start" -> container.start();
            case "POST /stop", "POST /kill" -> container.stop();
            case "POST /restart" -> {
                container.stop();
                container.start();
            }
            case "POST /pause", "POST /unpause" -> container.pause(path.equals("/pause"));
            case "DELETE " -> container.remove();
            default -> throw Daemon.unsupported("the request " + route + " for a container");
        }
        return Reply.EMPTY;
    }

    private static Reply inspectImage(String image) {
        Daemon.kindOf(image);
        return Reply.of(Map.of("Id", image, "Created", "2026-01-01T00:00:00Z", "Os", "linux", "Architecture", "amd64"));
    }

    private static Container create(Map<String, @Nullable Object> config) {
        Container container = Daemon.INSTANCE.create(String.valueOf(config.get("Image")));
        container.command.addAll(Documents.strings(config.get("Cmd")));
        container.environment.putAll(Documents.stringMap(config.get("Env")));
        container.labels.putAll(Documents.stringMap(config.get("Labels")));
        Map<String, @Nullable Object> host = Documents.map(config.get("HostConfig"));
        Map<String, @Nullable Object> bindings = Documents.map(host.get("PortBindings"));
        for (String port : Documents.map(config.get("ExposedPorts")).keySet()) {
            String hostPort = Documents.list(bindings.get(port)).stream()
                    .map(binding -> Documents.stringMap(binding).getOrDefault("HostPort", ""))
                    .findFirst()
                    .orElse("");
            container.publish(port, hostPort);
        }
        for (String bind : Documents.strings(host.get("Binds"))) {
            String[] parts = bind.split(":", 3);
            container.mount(Path.of(parts[0]), parts[1]);
        }
        return container;
    }

    private static Reply createExec(List<String> command) {
        String line = String.join(" ", command);
        if (!READINESS_CHECK.matcher(line).matches()) {
            throw Daemon.unsupported("the command '" + line + "' inside a container");
        }
        return Reply.of(Map.of("Id", "check"));
    }

    /** Testcontainers always extracts its archives at the root. */
    private static void copyFiles(Request request, Container container) throws IOException {
        // Older versions of TarArchiveInputStream have only this supertype's getNextEntry.
        ArchiveInputStream<?> archive = new TarArchiveInputStream(Objects.requireNonNull(request.body()));
        for (ArchiveEntry entry; (entry = archive.getNextEntry()) != null; ) {
            if (!entry.isDirectory()) {
                String path = Path.of("/").resolve(entry.getName()).normalize().toString();
                container.files.put(path, new String(archive.readAllBytes(), UTF_8));
            }
        }
        Objects.requireNonNull(request.body()).readAllBytes(); // the writer blocks until its padding has been read
    }

    /** Returns text as one frame of Docker's multiplexed stream. */
    private static Reply standardOutput(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        ByteBuffer frame = ByteBuffer.allocate(8 + bytes.length).putInt(1 << 24).putInt(bytes.length);
        return bytes.length == 0 ? Reply.EMPTY : new Reply(200, frame.put(bytes).array());
    }

    private static Map<String, @Nullable Object> body(Request request) throws IOException {
        return Documents.parse(new String(Objects.requireNonNull(request.body()).readAllBytes(), UTF_8));
    }

    @Override
    public void close() {}
}
