package speed;

import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;

/** A small test in which two threads call one of Mockito's inline mocks. */
class MockTest {
    static final class Stock {
        boolean reserve(String item) {
            throw new UnsupportedOperationException();
        }
    }

    @SimTest
    void both_threads_reserve_an_item(Sim sim) {
        sim.client("shop", client -> {
            Stock stock = mock(Stock.class);
            when(stock.reserve(anyString())).thenReturn(true);
            Thread other = new Thread(() -> stock.reserve("book"));
            other.start();
            stock.reserve("pen");
            other.join();
            verify(stock, times(2)).reserve(anyString());
        });
        sim.run();
    }
}
