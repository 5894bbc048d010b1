package org.testcontainers.dockerclient;

/** Stands in for the class with which Testcontainers looks for Docker, so that a test can check the fence without the library. */
public final class DockerClientProviderStrategy {
    private DockerClientProviderStrategy() {}

    public static void getFirstValidStrategy() {}
}
