package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.ProgramRun;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;
import programs.SecurityManagerCases;

/** Checks that a security manager restricts the process that installs it, and nothing else. */
class SecurityManagerTest {
    private static final String UNRESTRICTED = "manager in a new thread: false";
    private static final List<String> RESTRICTED = List.of(
            "denied: home",
            "denied: environment",
            "denied: file",
            "denied: path",
            "denied: name",
            "manager in a new thread: true");

    @Test
    @EnabledForJreRange(max = JRE.JAVA_23)
    void a_manager_restricts_only_its_own_process() {
        assertThat(run("install", "allow")).isEqualTo(RESTRICTED);
        assertThat(run("keep", "allow")).containsExactly(UNRESTRICTED);
        assertThat(System.getProperty("user.home")).isNotNull();
    }

    @Test
    @EnabledForJreRange(max = JRE.JAVA_23)
    void the_system_property_installs_a_manager_before_main() {
        assertThat(run("keep", "default")).isEqualTo(RESTRICTED);
    }

    @Test
    void the_system_property_can_disallow_managers() {
        assertThat(run("install", "disallow")).containsExactly("unsupported", UNRESTRICTED);
    }

    private static List<String> run(String action, String property) {
        JavaProgram program =
                JavaProgram.of(SecurityManagerCases.class).withProperty("java.security.manager", property);
        return ProgramRun.of(1, program, action).output();
    }
}
