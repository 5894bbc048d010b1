package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import java.security.SecureRandom;
import java.security.Security;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import programs.StaticStateCases;

/** Checks that the JDK's static state does not pass between processes, or between a process and the host. */
class FreshProcessTest {
    @Test
    void each_process_starts_with_the_settings_of_a_new_jvm() throws Exception {
        SecureRandom seeded = SecureRandom.getInstance("SHA1PRNG");
        seeded.setSeed(1);
        List<String> expected = List.of(
                "locale: en_US",
                "login timeout: 0",
                "log writer: null",
                "provider added: true",
                "provider entry: null",
                "security property: null",
                "session cache: 20480",
                "caches: true",
                "redirects: true",
                "filter: null",
                "zone known: false",
                "bean path: [sun.beans.infos]",
                "levels: WARNING 850",
                "new level: NOTICE",
                "global level: null",
                "bundles: 1",
                "timer: Timer-0",
                "seeded: " + seeded.nextLong(),
                "done");
        assertThat(run("settings", Map.of())).isEqualTo(expected);
        assertThat(run("settings", Map.of())).isEqualTo(expected);
    }

    @Test
    void the_host_and_a_process_do_not_see_each_others_settings() {
        run("random", Map.of()); // installs the agent, so that the host's write below is intercepted
        DriverManager.setLoginTimeout(3);
        try {
            assertThat(run("settings", Map.of())).contains("login timeout: 0");
            assertThat(DriverManager.getLoginTimeout()).isEqualTo(3);
            assertThat(Security.getProvider("extra")).isNull();
            assertThat(Security.getProvider("SunSASL").get("extra")).isNull();
        } finally {
            DriverManager.setLoginTimeout(0);
        }
    }

    @Test
    void first_values_follow_the_properties_of_the_machine() {
        assertThat(run(
                        "settings",
                        Map.of("user.language", "de", "user.country", "CH", "jdk.serialFilter", "maxrefs=5")))
                .contains("locale: de_CH", "filter: maxrefs=5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"random", "services"})
    @Tag("live")
    void a_seed_prints_the_same_in_its_first_and_second_run(String cases) {
        List<String> first = run(cases, Map.of());
        assertThat(first).contains("done").noneMatch(line -> line.contains("Exception") || line.contains("Chmod"));
        assertThat(run(cases, Map.of())).isEqualTo(first);
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The JDK for Windows cannot store preferences in files.")
    void preferences_do_not_outlive_a_run() {
        assertThat(run("preferences", Map.of())).contains("earlier: none", "done");
        assertThat(run("preferences", Map.of())).contains("earlier: none", "done");
    }

    private static List<String> run(String cases, Map<String, String> properties) {
        List<String> lines = new ArrayList<>();
        Plays.pass(1, sim -> {
            Machine machine = sim.server("box", StaticStateCases.class, cases).onPrint(lines::add);
            properties.forEach(machine::property);
            sim.await("all cases have run", Duration.ofSeconds(30), () -> lines.contains("done"));
        });
        return lines;
    }
}
