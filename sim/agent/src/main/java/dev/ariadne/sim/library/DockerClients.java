package dev.ariadne.sim.library;

/** The classes with which libraries reach Docker, each followed by its method. Tested with Testcontainers 2.0.5 and its docker-java. */
public final class DockerClients {
    public static final String TESTCONTAINERS = "org/testcontainers/dockerclient/DockerClientProviderStrategy";
    public static final String FIND_DOCKER = "getFirstValidStrategy(";

    public static final String DOCKER_JAVA = "com/github/dockerjava/transport/DomainSocket";
    public static final String OPEN_SOCKET = "get(";

    private DockerClients() {}
}
