package chain;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.util.List;

/** Generated operations store only a few bytes, so this test fills the chain itself. */
class LargeStateTest {
    @SimTest(seeds = 1)
    void returning_member_copies_a_state_that_exceeds_one_message(Sim sim) {
        ScriptedChain chain = new ScriptedChain(sim, Server::boot);
        List<String> keys = List.of("a", "b", "c", "d");
        keys.forEach(key -> chain.swap(key, key.repeat(Client.CHARS_MAX - 1)));

        sim.supervisor().crash(2, Crash.PROCESS_KILL);
        sim.runFor(ofSeconds(1)); // the master removes the member
        sim.supervisor().start(2);
        sim.runFor(ofSeconds(5)); // the member becomes the tail
        sim.supervisor().crash(3, Crash.PROCESS_KILL);
        sim.supervisor().crash(4, Crash.PROCESS_KILL);
        sim.runFor(ofSeconds(1));

        keys.forEach(key -> assertTrue(key.repeat(Client.CHARS_MAX - 1).equals(chain.swap(key, null)), key));
    }

    @SimTest(seeds = 1)
    void client_rejects_what_the_chain_cannot_store(Sim sim) {
        ScriptedChain chain = new ScriptedChain(sim, Server::boot);
        Client client = sim.supervisor().process(ScriptedChain.CLIENT).booted(Client.class);
        for (String value : List.of("x".repeat(Client.CHARS_MAX), "a b", "a=b", "a/b")) {
            assertThrows(IllegalArgumentException.class, () -> client.swap("k", value));
        }
        assertEquals("-", chain.swap("k", null));
    }
}
