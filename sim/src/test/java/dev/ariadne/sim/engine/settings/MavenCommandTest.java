package dev.ariadne.sim.engine.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MavenCommandTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "test -pl app | true",
                "--projects=:app test | true",
                "test | false",
                "test -pl app -am | false",
                "test -pl core -amd | false",
                "test -pl app,core | false",
                "test -pl app -pl core | false",
                "test -pl !app | false"
            })
    void build_of_one_module_takes_the_others_from_the_repository(String arguments, boolean expected) {
        assertThat(MavenCommand.needsUpstream("requests", Splitter.on(' ').splitToList(arguments)))
                .isEqualTo(!expected);
    }

    @Test
    void replay_of_another_mode_always_builds_the_upstream_modules() {
        assertThat(MavenCommand.needsUpstream("fast", List.of("test", "-pl", "app")))
                .isTrue();
    }
}
