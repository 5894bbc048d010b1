package dev.ariadne.sim.socket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Played;
import dev.ariadne.sim.ProgramRun;
import dev.ariadne.sim.RealJvm;
import dev.ariadne.sim.machine.JavaProgram;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import programs.AddressCases;
import programs.AsynchronousCases;
import programs.ChannelCases;
import programs.DatagramCases;
import programs.EchoClient;
import programs.EchoServer;
import programs.Escape;
import programs.SelectorServer;
import programs.SocketCases;

class SocketsTest {
    @ParameterizedTest
    @ValueSource(
            classes = {
                SocketCases.class,
                ChannelCases.class,
                DatagramCases.class,
                AsynchronousCases.class,
                AddressCases.class
            })
    @EnabledOnOs(value = OS.LINUX, disabledReason = "The reference is the real network stack of Linux.")
    @Tag("live")
    void program_behaves_as_on_a_real_network(Class<?> program) {
        assertThat(ProgramRun.of(7, JavaProgram.of(program)).output()).isEqualTo(RealJvm.output(program));
    }

    @ParameterizedTest
    @ValueSource(classes = {EchoServer.class, SelectorServer.class})
    void programs_communicate_through_sockets_deterministically(Class<?> server) {
        talk(server, 7);
        Played first = talk(server, 7);
        talk(server, 8);
        assertThat(talk(server, 7)).isEqualTo(first);
        assertThat(first.violation()).isNull();
        assertThat(first.printed()).contains("2 all 20");
    }

    private static Played talk(Class<?> server, long seed) {
        return Played.of(seed, sim -> {
            sim.server("server", server, "7");
            Played.once(sim, "client", EchoClient.class, "server", "7", "20");
            sim.runFor(Duration.ofSeconds(10));
        });
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no inherited channel.")
    void call_that_would_escape_the_simulated_network_ends_the_run() {
        ProgramRun run = ProgramRun.of(Escape.class, "inherited");

        assertThat(run.machine().log()).isEmpty();
        assertThat(run.failure())
                .contains("host calls java.lang.System.inheritedChannel")
                .contains("at programs.Escape.main(");
    }
}
