package forks;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("enabled")
class EnabledTest {
    @Test
    void passes() {}
}
