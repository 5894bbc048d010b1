package dev.ariadne.docker;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A network of Docker. It is only a record for the API, because all machines share one simulated network. */
record Network(String id, String name, String driver, Map<String, String> labels) {
    boolean isBuiltIn() {
        return name.matches("bridge|host|none");
    }

    /** Returns the running containers of this network. */
    List<Container> members() {
        return Daemon.INSTANCE.all().stream()
                .filter(container ->
                        container.isRunning() && container.networkName().equals(name))
                .toList();
    }

    /** @param members Docker leaves them out of a list of networks */
    Map<String, Object> describe(List<Container> members) {
        Map<String, Object> containers = new LinkedHashMap<>();
        members.forEach(container -> containers.put(container.id, Map.of("Name", container.name)));
        return Map.of(
                "Id", id, "Name", name, "Driver", driver, "Scope", "local", "Labels", labels, "Containers", containers);
    }
}
