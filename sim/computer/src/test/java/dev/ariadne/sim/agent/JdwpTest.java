package dev.ariadne.sim.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class JdwpTest {
    @Test
    void every_option_that_loads_jdwp_is_recognized() {
        assertThat(List.of(
                        "-agentlib:jdwp=transport=dt_socket,server=y",
                        "-Xrunjdwp:transport=dt_socket,address=127.0.0.1:5005",
                        "-agentpath:/opt/jdk/lib/libjdwp.so=transport=dt_socket"))
                .allMatch(Jdwp::isLoadedBy);
        assertThat(List.of("-Xdebug", "-agentlib:jdwpx", "-Dnote=-agentlib:jdwp", "-agentpath:/a.so=b/libjdwp.so"))
                .noneMatch(Jdwp::isLoadedBy);
    }
}
