package shop;

import static org.junit.Assert.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.BeforeClass;
import org.junit.Test;

/** Passes only in JUnit 4's usual order. A second set-up of the class would hide the dependency. */
public class BasketTest {
    private static List<String> basket;

    @BeforeClass
    public static void createBasket() {
        basket = new ArrayList<>();
    }

    @Test
    public void begins_empty() {
        assertEquals(0, basket.size());
    }

    @Test
    public void holds_an_item() {
        basket.add("tea");
    }
}
