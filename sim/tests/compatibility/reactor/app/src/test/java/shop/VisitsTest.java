package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("nightly")
class VisitsTest {
    private volatile int visits;

    @Test
    void counts_both_threads() throws InterruptedException {
        Thread other = new Thread(() -> visits++);
        other.start();
        visits++;
        other.join();
        assertEquals(2, visits);
    }
}
