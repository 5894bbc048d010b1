package engines;

import junit.framework.TestCase;

public class Junit3Test extends TestCase {
    public void testGreets() throws Exception {
        assertEquals("hello hello", Greeting.afterTenMinutes());
    }
}
