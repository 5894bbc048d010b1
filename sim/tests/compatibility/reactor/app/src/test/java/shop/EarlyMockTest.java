package shop;

import static org.junit.Assert.assertEquals;

import org.junit.Test;
import org.junit.runner.RunWith;
import org.junit.runners.Parameterized;
import org.mockito.Mockito;
import prices.Prices;

/** Creates a mock during discovery, before Ariadne's agent is installed. */
@RunWith(Parameterized.class)
public class EarlyMockTest {
    @Parameterized.Parameter
    public Prices prices;

    @Parameterized.Parameters
    public static Object[] rows() {
        return new Object[] {Mockito.mock(Prices.class)};
    }

    @Test
    public void mock_charges_nothing() {
        assertEquals(0, prices.total(2, 3));
    }
}
