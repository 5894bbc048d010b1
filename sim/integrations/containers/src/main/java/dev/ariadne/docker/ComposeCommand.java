package dev.ariadne.docker;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The subcommands of {@code docker compose} that Spring Boot runs. */
final class ComposeCommand {
    private static final String SERVICE_LABEL = "com.docker.compose.service";
    private static final String FILES_LABEL = "com.docker.compose.project.config_files";

    /** The options that have a value in the next argument and do not matter here. */
    private static final Set<String> IGNORED_WITH_VALUE = Set.of(
            "--ansi", "--format", "--timeout", "-t", "--wait-timeout", "--pull", "--project-name", "-p", "--progress");

    private final List<Path> files = new ArrayList<>();
    private final List<String> profiles = new ArrayList<>();

    /** The subcommand, followed by the names of services. */
    private final List<String> words = new ArrayList<>();

    private ComposeCommand(List<String> arguments) {
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String argument = rest.next();
            if (argument.equals("--file") || argument.equals("-f")) {
                files.add(Path.of(rest.next()).toAbsolutePath());
            } else if (argument.equals("--profile")) {
                profiles.add(rest.next());
            } else if (argument.matches("--(env-file|project-directory|scale).*")) {
                throw Daemon.unsupported("the option " + argument + " of Docker Compose");
            } else if (IGNORED_WITH_VALUE.contains(argument)) {
                rest.next();
            } else if (!argument.startsWith("-")) {
                words.add(argument);
            }
        }
    }

    /** Returns the lines of the output, each as a document. */
    static List<?> run(List<String> arguments) {
        ComposeCommand command = new ComposeCommand(arguments);
        if (command.words.equals(List.of("version"))) {
            return List.of(Map.of("version", "v2.40.0"));
        } else if (command.words.isEmpty() || command.files.isEmpty()) {
            throw Daemon.unsupported("Docker Compose without a subcommand or without --file");
        }
        return command.run(new ComposeFile(command.files));
    }

    private List<?> run(ComposeFile file) {
        List<String> services = file.select(words.subList(1, words.size()), profiles);
        List<Container> existing = services.stream()
                .flatMap(service -> containerOf(service).stream())
                .toList();
        switch (words.get(0)) {
            case "config" -> {
                Map<String, Object> images = new LinkedHashMap<>();
                services.forEach(service -> images.put(service, Map.of("image", file.imageOf(service))));
                return List.of(Map.of("name", "simulated", "services", images));
            }
            case "ps" -> {
                return Daemon.INSTANCE.all().stream()
                        .filter(container -> container.isRunning() && isOfProject(container))
                        .map(container -> Map.of(
                                "ID",
                                container.id,
                                "Name",
                                container.hostName,
                                "Image",
                                container.image,
                                "State",
                                container.status()))
                        .toList();
            }
            case "up" ->
                services.forEach(service -> containerOf(service)
                        .orElseGet(() -> create(file, service))
                        .start());
            case "start" -> existing.forEach(Container::start);
            case "stop" -> existing.forEach(container -> container.stop(Container.STOP_TIMEOUT));
            case "down" -> existing.forEach(Container::remove);
            default -> throw Daemon.unsupported("the command 'docker compose " + words.get(0) + "'");
        }
        return List.of();
    }

    private Container create(ComposeFile file, String service) {
        Container container = file.createContainer(service);
        container.labels.put(SERVICE_LABEL, service);
        container.labels.put(FILES_LABEL, files.toString());
        return container;
    }

    private boolean isOfProject(Container container) {
        return files.toString().equals(container.labels.get(FILES_LABEL));
    }

    private Optional<Container> containerOf(String service) {
        return Daemon.INSTANCE.all().stream()
                .filter(container -> isOfProject(container) && service.equals(container.labels.get(SERVICE_LABEL)))
                .findFirst();
    }
}
