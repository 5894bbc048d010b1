package dev.ariadne.docker;

import com.github.dockerjava.api.DockerClient;
import dev.ariadne.sim.containers.DockerInstaller;
import java.net.URI;
import org.testcontainers.dockerclient.DockerClientProviderStrategy;
import org.testcontainers.dockerclient.TransportConfig;
import org.testcontainers.shaded.com.github.dockerjava.core.DefaultDockerClientConfig;
import org.testcontainers.shaded.com.github.dockerjava.core.DockerClientImpl;

/** Connects Testcontainers to the simulated daemon. Outside a simulation, Testcontainers skips this strategy. */
public final class SimulatedDockerStrategy extends DockerClientProviderStrategy {
    /** No socket is opened. Testcontainers takes only the host name of published ports from this address. */
    private static final String ADDRESS = "tcp://localhost:2375";

    /** Called by the service loader. */
    public SimulatedDockerStrategy() {}

    @Override
    protected boolean isApplicable() {
        return Boolean.getBoolean(DockerInstaller.IS_INSTALLED);
    }

    @Override
    protected int getPriority() {
        return Integer.MAX_VALUE;
    }

    @Override
    protected boolean isPersistable() {
        return false;
    }

    @Override
    protected boolean test() {
        return true;
    }

    @Override
    public String getDescription() {
        return "the simulated Docker of Ariadne";
    }

    @Override
    public TransportConfig getTransportConfig() {
        return TransportConfig.builder().dockerHost(URI.create(ADDRESS)).build();
    }

    @Override
    public DockerClient getDockerClient() {
        return DockerClientImpl.getInstance(
                DefaultDockerClientConfig.createDefaultConfigBuilder()
                        .withDockerHost(ADDRESS)
                        .build(),
                new EngineApi());
    }
}
