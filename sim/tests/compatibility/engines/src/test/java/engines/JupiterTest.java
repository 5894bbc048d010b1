package engines;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class JupiterTest {
    @Test
    void greets() throws Exception {
        assertEquals("hello hello", Greeting.afterTenMinutes());
    }
}
