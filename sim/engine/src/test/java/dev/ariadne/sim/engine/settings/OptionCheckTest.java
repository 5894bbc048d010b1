package dev.ariadne.sim.engine.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.engine.settings.OptionCheck.TestKind;
import dev.ariadne.sim.option.SimOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OptionCheckTest {
    @ParameterizedTest
    @CsvSource({
        "sim.sead,-Dsim.seed",
        "sim.sede,-Dsim.seed",
        "sim.keep-going,-Dsim.keepGoing",
        "sim.HoldMilis,-Dsim.holdMillis",
        "SIM_SHRNK,SIM_SHRINK"
    })
    void near_miss_is_an_error_with_a_suggestion(String name, String meant) {
        assertThatThrownBy(() -> OptionCheck.checkNames(List.of(name)))
                .hasMessageContaining(name)
                .hasMessageEndingWith("Did you mean " + meant + "?");
    }

    @Test
    void other_unknown_name_gets_a_warning() {
        assertThat(OptionCheck.checkNames(List.of("sim.gravity", "simple", "sim.")))
                .containsExactly(
                        "-Dsim. is not an option of Ariadne, which ignores it.",
                        "-Dsim.gravity is not an option of Ariadne, which ignores it.");
    }

    @Test
    void every_option_is_known_as_a_property_and_as_a_variable() {
        List<String> names = Stream.of(SimOption.values())
                .flatMap(option -> Stream.of(option.property, option.variable()))
                .toList();
        assertThat(names).doesNotHaveDuplicates();
        assertThat(OptionCheck.checkNames(names)).isEmpty();
    }

    @Test
    void option_for_another_kind_of_test_gets_a_warning() {
        assertThat(OptionCheck.withoutEffect(
                        options(Map.of("sim.all", "true", "sim.crashAtEveryDiskCall", "", "sim.seeds", "3")),
                        TestKind.EXISTING))
                .containsExactly(
                        "-Dsim.crashAtEveryDiskCall has no effect on the tests that run with -Dsim.all. It applies to @SimTest.");
        assertThat(OptionCheck.withoutEffect(options(Map.of("sim.zone", "UTC")), TestKind.SIM_TEST))
                .hasSize(1);
        assertThat(OptionCheck.withoutEffect(options(Map.of("sim.zone", "UTC", "sim.all", "hunt")), TestKind.SIM_TEST))
                .isEmpty();
    }

    @Test
    void existing_tests_have_varied_runs_but_no_optional_checks() {
        Options given = options(Map.of("sim.all", "true", "sim.vary", "true", "sim.strict", "true"));

        assertThat(OptionCheck.withoutEffect(given, TestKind.EXISTING))
                .singleElement()
                .asString()
                .startsWith("-Dsim.strict has no effect");
    }

    @Test
    void option_of_a_search_gets_a_warning_in_a_replay() {
        Options replay = options(Map.of("sim.seed", "7", "sim.seeds", "3", "sim.accept", "", "sim.shrink", "5"));

        assertThat(OptionCheck.ignoredByReplay(replay, TestKind.EXISTING))
                .containsExactly("-Dsim.seeds has no effect on a replay.", "-Dsim.accept has no effect on a replay.");
        assertThat(OptionCheck.ignoredByReplay(replay, TestKind.SIM_TEST))
                .containsExactly("-Dsim.seeds has no effect on a replay.", "-Dsim.accept has no effect on a replay.");
        assertThat(OptionCheck.ignoredByReplay(
                        options(Map.of("sim.seed", "7", "sim.sweep", "", "sim.time", "1m")), TestKind.SIM_TEST))
                .containsExactly("-Dsim.sweep has no effect on a replay.");
        assertThat(OptionCheck.ignoredByReplay(options(Map.of("sim.seeds", "3")), TestKind.EXISTING))
                .isEmpty();
    }

    @Test
    void replay_repeats_the_profiles_and_properties_but_no_selection_or_secret() {
        assertThat(MavenCommand.repeatedArguments(List.of(
                        "-B",
                        "test",
                        "-P",
                        "nightly,!fast",
                        "--define",
                        "db=a b",
                        "-Dtest=A",
                        "-Dsim.seeds=9",
                        "-Dsim.native=z",
                        "-Ddb.password=x",
                        "-Dmaven.test.failure.ignore")))
                .containsExactly(
                        "'-Pnightly,!fast'", "-Ddb=\"$DB\"", "-Dsim.native=z", "-Ddb.password=\"$DB_PASSWORD\"");
    }

    private static Options options(Map<String, String> values) {
        return new Options(name -> Optional.ofNullable(values.get(name)));
    }
}
