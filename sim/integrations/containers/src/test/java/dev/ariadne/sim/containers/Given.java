package dev.ariadne.sim.containers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds the configuration of a container, and collects the differences that it reports. */
final class Given {
    final List<String> differences = new ArrayList<>();
    private final String image;
    private final List<String> command;
    private final Map<String, String> variables = new TreeMap<>();
    private final Map<String, ContainerFile> files = new TreeMap<>();

    Given(String image, String... command) {
        this.image = image;
        this.command = List.of(command);
    }

    Given variable(String name, String value) {
        variables.put(name, value);
        return this;
    }

    Given file(String path, String text) {
        files.put(path, new ContainerFile(text.getBytes(UTF_8), false));
        return this;
    }

    Configuration configuration() {
        return new Configuration(new ContainerSpec(image, command, variables, files), differences::add);
    }
}
