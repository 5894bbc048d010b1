package dev.ariadne.sim.socket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Played;
import dev.ariadne.sim.Plays;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import programs.EchoClient;
import programs.EchoServer;

class RequestListenerTest {
    private static Sim echo(Trace trace, Consumer<Sim> setUp) {
        return Plays.play(1, trace, sim -> {
            setUp.accept(sim);
            sim.server("server", EchoServer.class, "7000");
            sim.runFor(Duration.ofMillis(100));
            Played.once(sim, "client", EchoClient.class, "server", "7000", "5");
            sim.runFor(Duration.ofSeconds(1));
        });
    }

    @Test
    void reports_each_request_of_the_client_and_no_response() {
        List<Integer> senders = new ArrayList<>();
        echo(new Trace(), sim -> sim.network().onRequest(senders::add));

        assertThat(senders).containsExactly(2, 2, 2, 2, 2);
    }

    @Test
    void listening_and_recording_do_not_change_the_hash() {
        Chronicle chronicle = new Chronicle();
        Sim observed = echo(new Trace(chronicle), sim -> sim.network().onRequest(machine -> {}));

        assertThat(observed.world().trace().hash())
                .isEqualTo(echo(new Trace(), sim -> {}).world().trace().hash());
        assertThat(chronicle.activities())
                .filteredOn(activity -> activity.kind() == Activity.Kind.REQUEST)
                .hasSize(5)
                .allSatisfy(request -> assertThat(request.origin().line()).startsWith("EchoClient.java:"))
                .first()
                .extracting(Activity::description)
                .isEqualTo("request to server:7000, 2 bytes: \"0\\n\"");
    }
}
