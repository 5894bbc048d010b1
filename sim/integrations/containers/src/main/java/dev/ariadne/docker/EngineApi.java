package dev.ariadne.docker;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.dockerjava.transport.DockerHttpClient;
import dev.ariadne.sim.containers.Command;
import dev.ariadne.sim.containers.ContainerFile;
import dev.ariadne.sim.story.JsonText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.jspecify.annotations.Nullable;

/** Serves the requests of Docker's Engine API on the calling thread. */
final class EngineApi implements DockerHttpClient {
    private static final Pattern OF_CONTAINER = Pattern.compile("/containers/(?!(?:json|create|prune)$)([^/]+)(.*)");
    private static final Pattern OF_EXECUTION = Pattern.compile("/exec/([^/]+)/(start|json)");

    /** Matches the members of a request for a container that apply, or that only concern its terminal and its networks. */
    private static final String KNOWN_MEMBERS =
            "(?i)name|image|cmd|entrypoint|env|labels|exposedPorts|hostConfig|portBindings|binds|tmpfs"
                    + "|network.*|.*aliases|platform|authConfig|attach.*|tty|autoRemove";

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
        static final Reply NO_CONTENT = new Reply(204, new byte[0]);

        static Reply of(Object document) {
            return of(200, document);
        }

        static Reply of(int status, Object document) {
            return new Reply(status, JsonText.of(document).getBytes(UTF_8));
        }

        static Reply created(String id) {
            return of(201, Map.of("Id", id));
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
        Matcher ofExecution = OF_EXECUTION.matcher(path);
        try {
            if (isProbeOfMounts()) {
                return describeImage("probe"); // the probe needs only an ID from each response
            } else if (ofExecution.matches()) {
                return serveExecution(
                        Daemon.INSTANCE.execution(ofExecution.group(1)),
                        ofExecution.group(2).equals("start"));
            } else if (!ofContainer.matches()) {
                return serveDaemon(request, path);
            }
            Container container = Daemon.INSTANCE
                    .find(ofContainer.group(1))
                    .orElseThrow(() -> new ApiError(ApiError.NOT_FOUND, "No such container: " + ofContainer.group(1)));
            return serveContainer(request, container, ofContainer.group(2));
        } catch (ApiError e) {
            return Reply.of(e.status, Map.of("message", String.valueOf(e.getMessage())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Before its first bind mount, Testcontainers starts a container of Alpine to find out whether mounts work. */
    private static boolean isProbeOfMounts() {
        return Stream.of(new Throwable().getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("checkMountableFile"));
    }

    private static Reply serveDaemon(Request request, String path) throws IOException {
        String route = request.method() + " "
                + path.replaceFirst("^/(images|networks)/(?!json$|create$).+?(/json)?$", "/$1/*$2");
        Query query = new Query(request.path());
        String lastName = path.substring(path.lastIndexOf('/') + 1);
        return switch (route) {
            case "GET /info", "GET /version" -> Reply.of(VERSION);
            case "GET /_ping" -> Reply.EMPTY;
            case "GET /images/json" -> Reply.of(Listings.images(query));
            case "GET /images/*/json" -> inspectImage(path.replaceAll("^/images/|/json$", ""));
            case "POST /images/create" -> Reply.of(Map.of("status", "Status: Image is up to date"));
            case "GET /containers/json" -> Reply.of(Listings.containers(query));
            case "POST /containers/create" ->
                Reply.created(create(body(request), query.get("name").orElse("")).id);
            case "GET /networks" -> Reply.of(Listings.networks(query));
            case "POST /networks/create" ->
                Reply.created(createNetwork(body(request)).id());
            case "GET /networks/*" -> {
                Network network = Daemon.INSTANCE.network(lastName);
                yield Reply.of(network.describe(network.members()));
            }
            case "DELETE /networks/*" -> {
                Daemon.INSTANCE.removeNetwork(lastName);
                yield Reply.NO_CONTENT;
            }
            default -> throw Daemon.unsupported("the request " + route);
        };
    }

    private static Reply serveContainer(Request request, Container container, String path) throws IOException {
        String route = request.method() + " " + path;
        Query query = new Query(request.path());
        switch (route) {
            case "GET /json" -> {
                return Reply.of(container.inspect());
            }
            case "GET /logs" -> {
                return new Reply(200, multiplexed(container.log().getBytes(UTF_8)));
            }
            case "POST /exec" -> {
                return createExecution(container, body(request));
            }
            case "PUT /archive" -> {
                copyFiles(request, query.get("path").orElse("/"), container);
                return Reply.EMPTY;
            }
            default -> {
                changeState(container, route, query);
                return Reply.NO_CONTENT;
            }
        }
    }

    /** Docker's API has no status for the unpausing of a container that is not paused, and the daemon responds with 500. */
    private static void changeState(Container container, String route, Query query) {
        switch (route) {
            case "POST /start" -> {
                container.checkNotPaused();
                ApiError.unless(!container.isRunning(), ApiError.NOT_MODIFIED, "container already started");
                container.start();
            }
            case "POST /stop" -> {
                ApiError.unless(container.isRunning(), ApiError.NOT_MODIFIED, "container already stopped");
                container.stop(stopTimeout(query));
            }
            case "POST /restart" -> {
                container.stop(stopTimeout(query));
                container.start();
            }
            case "POST /kill" -> {
                container.checkRunning();
                signal(container, query.get("signal").orElse("KILL"));
            }
            case "POST /pause" -> {
                container.checkActive();
                container.pause(true);
            }
            case "POST /unpause" -> {
                ApiError.unless(
                        container.status().equals("paused"),
                        ApiError.SERVER_ERROR,
                        "container " + container.id + " is not paused");
                container.pause(false);
            }
            case "DELETE " -> {
                ApiError.unless(
                        !container.isRunning() || query.isOn("force"),
                        ApiError.CONFLICT,
                        "container " + container.id + " is " + container.status() + "; stop it or force its removal");
                container.remove();
            }
            default -> throw Daemon.unsupported("the request " + route + " for a container");
        }
    }

    private static Reply inspectImage(String image) {
        Daemon.kindOf(image);
        return describeImage(image);
    }

    private static Reply describeImage(String image) {
        return Reply.of(Map.of("Id", image, "Created", Daemon.IMAGES_CREATED, "Os", "linux", "Architecture", "amd64"));
    }

    private static Network createNetwork(Map<String, @Nullable Object> config) {
        Map<String, String> members = Documents.stringMap(config);
        return Daemon.INSTANCE.createNetwork(
                members.getOrDefault("Name", ""),
                members.getOrDefault("Driver", "bridge"),
                Documents.stringMap(config.get("Labels")));
    }

    /** @param name empty if the daemon chooses the name */
    private static Container create(Map<String, @Nullable Object> config, String name) {
        String plainName = name.replaceFirst("^/", "");
        ApiError.unless(
                Daemon.INSTANCE
                        .find(plainName)
                        .filter(other -> other.hasChosenName)
                        .isEmpty(),
                ApiError.CONFLICT,
                "the container name " + name + " is already in use");
        Container container = Daemon.INSTANCE.create(String.valueOf(config.get("Image")));
        if (!plainName.isEmpty()) {
            container.name = plainName;
            container.hasChosenName = true;
        }
        container.command.addAll(Documents.strings(config.get("Cmd")));
        container.setEntryPoint(Documents.strings(config.get("Entrypoint")));
        container.environment.putAll(Documents.stringMap(config.get("Env")));
        container.labels.putAll(Documents.stringMap(config.get("Labels")));
        Map<String, @Nullable Object> host = Documents.map(config.get("HostConfig"));
        container.networkMode = Documents.stringMap(host).getOrDefault("NetworkMode", "bridge");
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
            container.mount(parts[0], parts[1]);
        }
        container.hasTemporaryFolders = !Documents.map(host.get("Tmpfs")).isEmpty();
        container.noteIgnored(Stream.concat(config.entrySet().stream(), host.entrySet().stream())
                .filter(member -> !member.getKey().matches(KNOWN_MEMBERS))
                .filter(member -> !String.valueOf(member.getValue()).matches("null|false|0|\\[]|\\{}|"))
                .map(Map.Entry::getKey)
                .sorted()
                .toList());
        return container;
    }

    private static Reply createExecution(Container container, Map<String, @Nullable Object> config) {
        Map<String, String> members = Documents.stringMap(config);
        container.checkActive();
        if ("true".equals(members.get("AttachStdin"))) {
            throw Daemon.unsupported("the standard input of a command in a container");
        }
        Command command = new Command(
                Documents.strings(config.get("Cmd")),
                Documents.stringMap(config.get("Env")),
                members.getOrDefault("User", "root").replaceFirst(":.*", ""),
                members.getOrDefault("WorkingDir", "/"));
        return Reply.created(Daemon.INSTANCE.add(new Execution(container, command)));
    }

    /** The command runs to its end before its output is returned. */
    private static Reply serveExecution(Execution execution, boolean starts) {
        if (starts) {
            Command.Result result = execution.run();
            return new Reply(200, multiplexed(result.output(), result.errors()));
        }
        return Reply.of(Map.of("ExitCode", execution.exitCode(), "Running", false));
    }

    /** Docker waits without a limit if the timeout is negative. */
    private static Duration stopTimeout(Query query) {
        if (query.get("signal").isPresent()) {
            throw Daemon.unsupported("another stop signal for a container");
        }
        return query.get("t")
                .map(Long::parseLong)
                .map(seconds -> seconds < 0 ? Duration.ofHours(1) : Duration.ofSeconds(seconds))
                .orElse(Container.STOP_TIMEOUT);
    }

    private static void signal(Container container, String signal) {
        switch (signal.replaceFirst("^SIG", "")) {
            case "KILL", "9" -> container.kill();
            case "TERM", "15", "INT", "2" -> container.stop(Container.STOP_TIMEOUT);
            case "STOP", "19" -> container.pause(true);
            case "CONT", "18" -> container.pause(false);
            default -> throw Daemon.unsupported("the signal " + signal + " for a container");
        }
    }

    private static void copyFiles(Request request, String folder, Container container) throws IOException {
        // Older versions of TarArchiveInputStream have only this supertype's getNextEntry.
        ArchiveInputStream<?> archive = new TarArchiveInputStream(Objects.requireNonNull(request.body()));
        for (ArchiveEntry entry; (entry = archive.getNextEntry()) != null; ) {
            if (!entry.isDirectory()) {
                Path path = Path.of(folder, entry.getName()).normalize();
                boolean isExecutable = (((TarArchiveEntry) entry).getMode() & 0111) != 0;
                container.copy(path.toString(), new ContainerFile(archive.readAllBytes(), isExecutable));
            }
        }
        Objects.requireNonNull(request.body()).readAllBytes(); // the writer blocks until its padding has been read
    }

    /** Returns Docker's multiplexed stream, with at most one frame each for the standard output and the standard error. */
    private static byte[] multiplexed(byte[]... streams) {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        for (int index = 0; index < streams.length; index++) {
            if (streams[index].length > 0) {
                frames.writeBytes(ByteBuffer.allocate(8)
                        .putInt((index + 1) << 24)
                        .putInt(streams[index].length)
                        .array());
                frames.writeBytes(streams[index]);
            }
        }
        return frames.toByteArray();
    }

    private static Map<String, @Nullable Object> body(Request request) throws IOException {
        return Documents.parse(new String(Objects.requireNonNull(request.body()).readAllBytes(), UTF_8));
    }

    @Override
    public void close() {}
}
