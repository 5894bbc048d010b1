package org.springframework.integration.sftp.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.keyprovider.SimpleGeneratorHostKeyProvider;
import org.apache.sshd.sftp.server.SftpSubsystemFactory;

/** Uses shared and isolated SFTP sessions during faults. */
class SftpSessionsTest {
    @SimTest(strict = true)
    void isolated_sessions_recover(Sim sim) {
        run(sim, false);
    }

    @SimTest(strict = true)
    void shared_session_recovers(Sim sim) {
        run(sim, true);
    }

    private void run(Sim sim, boolean shared) {
        sim.server("sftp", () -> {
                    Files.writeString(Path.of("/tmp/data"), "contents");
                    SshServer server = SshServer.setUpDefaultServer();
                    server.setPort(2222);
                    SimpleGeneratorHostKeyProvider keys = new SimpleGeneratorHostKeyProvider();
                    keys.setKeySize(256);
                    server.setKeyPairProvider(keys);
                    server.setPasswordAuthenticator((user, password, session) -> true);
                    server.setSubsystemFactories(List.of(new SftpSubsystemFactory()));
                    server.start();
                    Thread.sleep(Long.MAX_VALUE);
                })
                .readyOnPort(2222);
        var load = sim.workload("app", () -> {
                    DefaultSftpSessionFactory factory = new DefaultSftpSessionFactory(shared);
                    factory.setHost("sftp");
                    factory.setPort(2222);
                    factory.setUser("user");
                    factory.setPassword("password");
                    factory.setAllowUnknownKeys(true);
                    factory.setTimeout(2000);
                    return id -> {
                        try (SftpSession session = factory.getSession()) {
                            assertThat(session.listNames("/tmp")).contains("data");
                        } catch (IllegalStateException e) {
                            // The factory reports connection failures with this exception.
                            throw e.getCause() instanceof IOException cause ? cause : e;
                        }
                    };
                })
                .threads(2)
                .every(Duration.ofSeconds(3));
        if (!shared) {
            load.withoutDenseRuns();
        }
        sim.run(Faults.of(FaultKind.CRASH, FaultKind.RESET, FaultKind.PAUSE, FaultKind.PARTITION)
                .during(Duration.ofSeconds(10)));
    }
}
