package engines;

import static org.hamcrest.CoreMatchers.is;
import static org.junit.Assert.assertThat;
import static org.mockito.Mockito.when;

import java.util.function.Supplier;
import org.junit.Test;
import org.junit.runner.RunWith;
import org.mockito.Mock;
import org.mockito.junit.MockitoJUnitRunner;

@RunWith(MockitoJUnitRunner.class)
public class Junit4Test {
    @Mock
    Supplier<String> expected;

    @Test(timeout = 700_000)
    @SuppressWarnings("deprecation") // this method passes Hamcrest's objects to JUnit
    public void greets() throws Exception {
        when(expected.get()).thenReturn("hello hello");
        assertThat(Greeting.afterTenMinutes(), is(expected.get()));
    }
}
