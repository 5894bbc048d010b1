package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import prices.Prices;

class CheckoutIT {
    @Test
    void charges_for_each_item() {
        assertEquals(6, new Prices().total(2, 3));
        assertEquals("jar", Prices.class.getResource("Prices.class").getProtocol());
    }
}
