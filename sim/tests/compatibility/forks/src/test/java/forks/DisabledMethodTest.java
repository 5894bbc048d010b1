package forks;

import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;

class DisabledMethodTest {
    @Test
    @Disabled("the second fork must have no test to simulate")
    void never_runs() {}
}
