package frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.junit.SimTest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MockitoTest {
    @SimTest(seeds = 2, hangSeconds = 300)
    void final_class_is_mocked_in_every_seed(Sim sim) {
        sim.client("office", client -> {
            Postage.Scale scale = mock(Postage.Scale.class);
            when(scale.grams("book")).thenReturn(500);
            Postage postage = new Postage(scale);

            assertEquals(0, postage.cents("letter"));
            assertEquals(150, postage.cents("book"));
            verify(scale).grams("letter");
        });
        sim.run();
        Runs.printHash(sim, "Mockito");
    }

    @Test
    @OnMachine
    void verification_with_a_timeout_waits_in_simulated_time() {
        Runnable alarm = mock(Runnable.class);
        CompletableFuture.delayedExecutor(30, TimeUnit.SECONDS).execute(alarm);

        verify(alarm, timeout(60_000)).run();
    }
}
