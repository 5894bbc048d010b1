package dev.ariadne.sim.engine.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.util.List;
import org.junit.jupiter.api.Tag;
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

    @Test
    void replay_prints_constants_short_words_and_files() {
        List<String> arguments = List.of(
                "-Dbug=lost-update",
                "-Dv=0.8.0-SNAPSHOT",
                "-Dn=-5",
                "-Ddb=h2",
                "-Dauth=false",
                "-DskipITs",
                "-Df=src/test/java");
        assertThat(MavenCommand.repeatedArguments(arguments)).isEqualTo(arguments);
    }

    @Test
    void replay_has_a_variable_for_any_other_value() {
        assertThat(MavenCommand.repeatedArguments(List.of(
                        "-Ddb.pass=1234",
                        "-Daws.secretAccessKey=abc",
                        "-Dx=Zq81-Vb52n9Rw",
                        "-DAPI_KEY=a",
                        "-Purl=a://b:c@d")))
                .containsExactly(
                        "-Ddb.pass=\"$DB_PASS\"",
                        "-Daws.secretAccessKey=\"$AWS_SECRET_ACCESS_KEY\"",
                        "-Dx=\"$X\"",
                        "-DAPI_KEY=\"$API_KEY\"",
                        "-Purl=\"$URL\"");
    }

    @Test
    @Tag("live") // reads the whole class path
    @Tag("rotated")
    void replay_omits_a_credential_that_no_file_names() {
        String unused = new StringBuilder("5x4q-3z2y=nekot.rennacs").reverse().toString();
        List<String> arguments = List.of("-D" + unused, "-Dnamed.token=a", "-Dcomputed." + unused.substring(8));
        assertThat(MavenCommand.repeatedArguments(arguments, PropertyUsers::exist))
                .containsExactly("-Dnamed.token=\"$NAMED_TOKEN\"", "-Dcomputed.token=\"$COMPUTED_TOKEN\"");
    }
}
