package prices;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class PricesTest {
    @Test
    void has_no_plugins() {
        assertEquals(0, Prices.countPlugins());
    }
}
