package frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockConstruction;
import static org.mockito.Mockito.mockStatic;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.mockito.MockedConstruction;
import org.mockito.MockedStatic;

/**
 * Later seeds reuse the classes that Mockito has changed and generated. Ariadne runs the first seed again at the end, and fails the test if the
 * hash differs from that of the run with fresh classes.
 */
class MockReuseTest {
    enum Size {
        SMALL,
        LARGE
    }

    interface Shelf {
        Size sizeOf(String item);
    }

    abstract static class Clerk {
        static final List<String> GREETINGS = List.of("hello", "goodbye");

        /** The initializer must run in each process, at the same point of the run. */
        static final long HIRED = System.nanoTime() + new Random().nextInt(1_000);

        abstract String name();

        String greet() {
            return GREETINGS.get(0) + " " + name();
        }
    }

    static class Till {
        private static int opened;
        private int total;

        Till() {
            opened++;
        }

        static String currency() {
            return "EUR";
        }

        synchronized int add(int cents) {
            total += cents;
            return total;
        }
    }

    @SimTest(seeds = 4, hangSeconds = 300)
    void real_objects_and_mocks_behave_alike_in_every_seed(Sim sim) {
        sim.client("shop", client -> {
            Till real = new Till();
            assertEquals(1, Till.opened);
            useFromTwoThreads(real);
            assertEquals(6, real.add(0));

            Till spied = spy(real);
            useFromTwoThreads(spied);
            verify(spied, times(6)).add(1);

            Shelf shelf = mock(Shelf.class);
            assertNull(shelf.sizeOf("book"));
            when(shelf.sizeOf(anyString())).thenReturn(Size.LARGE);
            assertEquals(Size.LARGE, shelf.sizeOf("book"));

            Clerk clerk = mock(Clerk.class);
            when(clerk.name()).thenReturn("Ada");
            when(clerk.greet()).thenCallRealMethod();
            assertEquals("hello Ada", clerk.greet());

            try (MockedStatic<Till> statics = mockStatic(Till.class)) {
                statics.when(Till::currency).thenReturn("CHF");
                assertEquals("CHF", Till.currency());
            }
            try (MockedConstruction<Till> created = mockConstruction(Till.class)) {
                assertEquals(0, new Till().add(5));
                assertEquals(1, created.constructed().size());
            }
            assertEquals("EUR", Till.currency());

            // The sleep puts the identity hashes into the run's hash.
            Set<Object> objects = new HashSet<>(List.of(real, spied, shelf, clerk, new Object()));
            Thread.sleep(Math.floorMod(objects.hashCode() + Clerk.HIRED + new Random().nextInt(), 1_000));
        });
        sim.run();
        Runs.printHash(sim, "mock reuse");
    }

    private static void useFromTwoThreads(Till till) throws InterruptedException {
        Runnable sell = () -> List.of(1, 1, 1).forEach(till::add);
        Thread other = new Thread(sell);
        other.start();
        sell.run();
        other.join();
    }
}
