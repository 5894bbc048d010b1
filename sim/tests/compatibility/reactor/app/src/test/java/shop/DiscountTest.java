package shop;

import static org.junit.Assert.assertEquals;

import java.util.List;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.junit.runners.Parameterized;

/** The name of each invocation contains an identity hash code, so it differs in each discovery. */
@RunWith(Parameterized.class)
public class DiscountTest {
    @Parameterized.Parameter
    public int[] prices;

    @Parameterized.Parameters(name = "{0}")
    public static List<Object[]> cases() {
        return List.of(new Object[] {new int[] {10, 9}}, new Object[] {new int[] {20, 18}});
    }

    @Test
    public void is_ten_percent() {
        assertEquals(prices[1], prices[0] * 9 / 10);
    }
}
