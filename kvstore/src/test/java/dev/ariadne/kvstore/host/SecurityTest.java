package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.raft.host.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SecurityTest {
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void each_unsafe_setting_gets_a_warning(@TempDir Path directory) throws IOException {
        Path tokens = Files.writeString(directory.resolve("tokens"), "0123456789abcdef");
        Security security =
                Security.of(new Security.Files(null, null, null, null, null, null, null, null, tokens, true));
        Address loopback = new Address("127.0.0.1", 1);
        Address everywhere = new Address("0.0.0.0", 1);

        Files.setPosixFilePermissions(tokens, PosixFilePermissions.fromString("rw-------"));
        assertThat(security.warnings(loopback, loopback)).isEmpty();
        Files.setPosixFilePermissions(tokens, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(String.join("\n", security.warnings(everywhere, everywhere)))
                .contains("--peer-cert", "--token-file", "--tls-cert", "chmod");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void secret_that_all_users_can_read_prevents_the_start(@TempDir Path directory) throws IOException {
        Path tokens = Files.writeString(directory.resolve("tokens"), "0123456789abcdef");
        Files.setPosixFilePermissions(tokens, PosixFilePermissions.fromString("rw-r--r--"));
        Security security =
                Security.of(new Security.Files(null, null, null, null, null, null, null, null, tokens, false));
        Address loopback = new Address("127.0.0.1", 1);

        assertThatThrownBy(() -> security.requireFor(loopback, loopback))
                .hasMessage("the mode of " + tokens
                        + " lets all users read that secret: use chmod o-rw, or pass --insecure");
    }
}
