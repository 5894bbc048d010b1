package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.ProgramRun;
import org.junit.jupiter.api.Test;
import programs.Members;

class ReflectionTest {
    @Test
    void reflection_order_does_not_depend_on_the_jvm() {
        String methods = "aardvark[] close[] run[] run[long] zebra[]";
        String constructors = "new[] new[int] new[class java.lang.String]";
        assertThat(ProgramRun.of(Members.class).output()).containsExactly(methods, methods, constructors, constructors);
    }
}
