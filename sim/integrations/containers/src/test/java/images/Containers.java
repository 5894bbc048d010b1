package images;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.containers.ContainerFile;
import dev.ariadne.sim.containers.ContainerSpec;
import dev.ariadne.sim.containers.ServerKind;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.harness.TestMachine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;

/** Helpers for the checks of images. {@code .ci/checks/images} installs the servers, and selects those classes by their names. */
final class Containers {
    private Containers() {}

    /** @param variables strings of the form {@code NAME=value} */
    static GenericContainer<?> container(String image, int port, String... variables) {
        assertThat(TestMachine.current()).as("the simulated Docker").isPresent();
        GenericContainer<?> container = new GenericContainer<>(image).withExposedPorts(port);
        for (String variable : variables) {
            container.withEnv(variable.split("=", 2)[0], variable.split("=", 2)[1]);
        }
        return container;
    }

    /** Adds a file. A relative path names a script in {@code /docker-entrypoint-initdb.d}. */
    static void file(GenericContainer<?> container, String path, String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = path.endsWith(".gz") ? new GZIPOutputStream(bytes) : bytes) {
            out.write(text.getBytes(UTF_8));
        }
        container.withCopyToContainer(
                Transferable.of(bytes.toByteArray(), text.startsWith("#!") ? 0755 : 0644),
                path.startsWith("/") ? path : "/docker-entrypoint-initdb.d/" + path);
    }

    /**
     * Returns the first value of a query, or null if it has no result.
     *
     * @param url a JDBC URL with {@code %d} in place of the port
     */
    static String query(GenericContainer<?> container, String url, String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection(
                        url.replace("%d", container.getFirstMappedPort().toString()));
                Statement statement = connection.createStatement()) {
            ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
            return rows != null && rows.next() ? rows.getString(1) : null;
        }
    }

    static String shell(GenericContainer<?> container, String line) throws Exception {
        ExecResult result = container.execInContainer("sh", "-c", line);
        assertThat(result.getExitCode()).as(result.getStderr()).isZero();
        return result.getStdout();
    }

    static void restart(GenericContainer<?> container) {
        container
                .getDockerClient()
                .restartContainerCmd(container.getContainerId())
                .exec();
    }

    /** Reads a system property of the real JVM, which the test's machine does not see. */
    static boolean isSet(String property) {
        return Simulator.of(TestMachine.current().orElseThrow().sim()).onDriver(() -> Boolean.getBoolean(property));
    }

    static String differences() {
        return String.join("\n", TestMachine.current().orElseThrow().differences());
    }

    /** Returns the reason with which a container that has one script would end the run. */
    static String rejection(String image, String host, Map<String, String> variables, String name, String script) {
        ContainerSpec spec = new ContainerSpec(
                image,
                List.of(),
                variables,
                Map.of("/docker-entrypoint-initdb.d/" + name, new ContainerFile(script.getBytes(UTF_8), false)));
        return assertThatThrownBy(() -> ServerKind.of(image)
                        .orElseThrow()
                        .start(TestMachine.current().orElseThrow(), host, spec))
                .isInstanceOfAny(IllegalArgumentException.class, IllegalStateException.class)
                .actual()
                .getMessage();
    }
}
