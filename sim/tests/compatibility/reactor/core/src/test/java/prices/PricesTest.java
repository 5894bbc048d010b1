package prices;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import org.junit.jupiter.api.Test;

class PricesTest {
    @Test
    void has_its_resource_and_no_plugins() {
        assertNotNull(Prices.class.getResourceAsStream("currency.txt"));
        assertEquals(0, Prices.countPlugins());
    }
}
