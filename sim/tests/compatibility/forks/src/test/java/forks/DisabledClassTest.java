package forks;

import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;

@Disabled("the first fork must have no test to simulate")
class DisabledClassTest {
    @Test
    void never_runs() {}
}
