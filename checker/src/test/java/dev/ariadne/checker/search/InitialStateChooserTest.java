package dev.ariadne.checker.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.checker.Samples;
import dev.ariadne.checker.edn.Symbol;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.model.AnyFirst;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Models;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the chosen initial state allows an order whenever any initial state does. */
class InitialStateChooserTest {
    private static final List<Set<Long>> SUBSETS = List.of(Set.of(), Set.of(1L), Set.of(2L), Set.of(1L, 2L));

    /** An object's possible requests, responses and initial states. */
    @SuppressWarnings("ImmutableEnumChecker") // all lists are made by List.of
    private enum Kind {
        REGISTER("register", List.of("read", "write"), List.of(1L, 2L, 3L), List.of(1L, 2L, 3L, 4L)),
        COUNTER(
                "counter",
                List.of("read", "add"),
                List.of(1L, 2L, 3L),
                LongStream.range(-9, 4).boxed().toList()),
        SET("set", List.of("read", "add"), SUBSETS, SUBSETS),
        MUTEX("mutex", List.of("acquire", "release"), List.of(), List.of(new Symbol("free"), new Symbol("held")));

        final String model;
        final List<String> functions;
        final List<?> answers;
        final List<?> states;

        Kind(String model, List<String> functions, List<?> answers, List<?> states) {
            this.model = model;
            this.functions = functions;
            this.answers = answers;
            this.states = states;
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("sampled")
    void chosen_state_allows_an_order_if_any_state_does(Kind kind) {
        int linearizable = 0;
        for (int seed = 0; seed < Samples.count(2_000); seed++) {
            History history = random(kind, new Random(seed));
            boolean expected = kind.states.stream()
                    .anyMatch(state -> new BruteForce(Models.named(kind.model, state), history).isLinearizable());
            AnyFirst<?> any = (AnyFirst<?>) Models.ofUnknownFirst(kind.model, Models.options(kind.model));
            Model<?> chosen = InitialStateChooser.chosen(any, history, Limits.steps(100_000));
            assertThat(LinearizabilityChecker.check(new AutoEngine(), chosen, history, Limits.steps(100_000))
                            .isLinearizable())
                    .as("seed %d: %s", seed, history)
                    .isEqualTo(expected);
            linearizable += expected ? 1 : 0;
        }
        assertThat(linearizable).isBetween(Samples.count(100), Samples.count(1_900));
    }

    private static History random(Kind kind, Random random) {
        Recorder recorder = new Recorder();
        int[] open = {-1, -1, -1};
        boolean[] reads = new boolean[open.length];
        for (int left = 4 + random.nextInt(10); left > 0; left--) {
            int client = random.nextInt(open.length);
            if (open[client] < 0) {
                String function = kind.functions.get(random.nextInt(2));
                reads[client] = function.equals("read");
                Object input = reads[client] || kind == Kind.MUTEX ? null : (Object) (1L + random.nextInt(2));
                open[client] = recorder.invoke(client, null, function, input, 0);
            } else {
                Object answer = reads[client] ? kind.answers.get(random.nextInt(kind.answers.size())) : null;
                recorder.complete(open[client], Outcome.OK, answer, 0);
                open[client] = -1;
            }
        }
        return recorder.history();
    }

    @Test
    void removed_element_has_an_ambiguous_initial_state() {
        Recorder recorder = new Recorder();
        recorder.complete(recorder.invoke(0, null, "read", null, 0), Outcome.OK, Set.of(1L), 0);
        recorder.complete(recorder.invoke(0, null, "remove", 1L, 0), Outcome.OK, null, 0);
        AnyFirst<?> any = (AnyFirst<?>) Models.ofUnknownFirst("set", Models.options("set"));
        assertThatThrownBy(() -> InitialStateChooser.chosen(any, recorder.history(), Limits.steps(100)))
                .hasMessageContaining("--initial '#{1 2}'");
    }
}
