package engines;

import static org.testng.Assert.assertEquals;

import org.testng.annotations.DataProvider;
import org.testng.annotations.Test;

public class TestNgTest {
    @DataProvider
    Object[][] greetings() {
        return new Object[][] {{"hello hello"}};
    }

    @Test(dataProvider = "greetings")
    public void greets(String expected) throws Exception {
        assertEquals(Greeting.afterTenMinutes(), expected);
    }
}
