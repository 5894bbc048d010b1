package dev.ariadne.sim.engine.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReplayLineTest {
    @Test
    void custom_maven_command_names_the_test_only_if_the_user_selected_it() {
        assertThat(ReplayLine.withSelection("mvn test", true, "A#b")).isEqualTo("mvn test -Dtest=A#b");
        assertThat(ReplayLine.withSelection("mvn test", false, "A#b")).isEqualTo("mvn test");
        assertThat(ReplayLine.withSelection("mvn test -Dtest=A", true, "A#b")).isEqualTo("mvn test -Dtest=A");
        assertThat(ReplayLine.withSelection("./ariadne tour", true, "A#b")).isEqualTo("./ariadne tour");
    }
}
