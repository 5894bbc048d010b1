package forks;

import org.junit.jupiter.api.Test;

class EnabledTest {
    @Test
    void passes() {}
}
