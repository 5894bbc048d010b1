package mocks;

import static org.junit.Assert.assertEquals;
import static org.mockito.Mockito.when;

import org.junit.Test;
import org.junit.runner.RunWith;
import org.mockito.Mock;
import org.mockito.runners.MockitoJUnitRunner;

@RunWith(MockitoJUnitRunner.class)
public class OldMockitoTest {
    interface Greeter {
        String greet();
    }

    @Mock
    Greeter greeter;

    @Test
    public void mocks_a_package_private_type() {
        when(greeter.greet()).thenReturn("hello");
        assertEquals("hello", greeter.greet());
    }
}
