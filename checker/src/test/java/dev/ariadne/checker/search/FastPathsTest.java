package dev.ariadne.checker.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.Sampled;
import dev.ariadne.checker.Scripts;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Moment;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.model.Models;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.statistics.Statistics;
import org.junit.jupiter.api.Test;

@Sampled
class FastPathsTest {
    private static final Model<?> TEXT = Models.named("append-kv", null);
    private static final Limits LIMITS = Limits.steps(1_000).withOrder();

    /** A model and a generated history for it. */
    record Sample(Model<?> model, GeneratedHistory history) {
        static Sample register(long seed, int repeats) {
            GeneratedHistory history = new GeneratedHistory.OfRegister(new Random(seed), repeats, false);
            return new Sample(Models.named("register", 0L), history);
        }

        static Sample casRegister(long seed, int repeats) {
            GeneratedHistory history = new GeneratedHistory.OfRegister(new Random(seed), repeats, true);
            return new Sample(Models.casRegister(0L), history);
        }

        static Sample key(long seed, int repeats) {
            return new Sample(Models.keyValue(), new GeneratedHistory.OfKey(new Random(seed), repeats));
        }

        static Sample text(long seed, int repeats) {
            String initial = seed % 2 == 0 ? "" : "é";
            GeneratedHistory history = new GeneratedHistory.OfText(new Random(seed), repeats, initial);
            return new Sample(Models.named("append-kv", initial), history);
        }

        static Sample fifoQueue(long seed, int repeats) {
            GeneratedHistory history = new GeneratedHistory.OfQueue(new Random(seed), repeats, true);
            return new Sample(Models.named("fifo-queue", null), history);
        }

        static Sample unorderedQueue(long seed, int repeats) {
            GeneratedHistory history = new GeneratedHistory.OfQueue(new Random(seed), repeats, false);
            return new Sample(Models.named("unordered-queue", null), history);
        }

        /** A queue whose dequeues may find it empty. */
        static Sample emptyQueue(long seed, boolean ordered) {
            GeneratedHistory history = new GeneratedHistory.OfQueue(new Random(seed), 0, ordered, true);
            return new Sample(Models.named(ordered ? "fifo-queue" : "unordered-queue", null), history);
        }

        static Sample set(long seed, int repeats) {
            List<Object> initial = seed % 4 == 0 ? Arrays.asList(-1L, 0L) : new ArrayList<>();
            GeneratedHistory history = new GeneratedHistory.OfSet(new Random(seed), repeats, initial);
            return new Sample(Models.named("set", initial), history);
        }

        static Sample counter(long seed) {
            return new Sample(Models.named("counter", 0L), new GeneratedHistory.OfCounter(new Random(seed)));
        }

        /** A counter that only increases or only decreases. */
        static Sample oneWayCounter(long seed) {
            int least = seed % 2 == 0 ? 0 : -6;
            return new Sample(Models.named("counter", 0L), new GeneratedHistory.OfCounter(new Random(seed), least));
        }

        static Sample any(long seed, int repeats) {
            return switch (new Random(seed).nextInt(7)) {
                case 0 -> register(seed, repeats);
                case 1 -> casRegister(seed, repeats);
                case 2 -> key(seed, repeats);
                case 3 -> fifoQueue(seed, repeats);
                case 5 -> set(seed, repeats);
                case 4 -> unorderedQueue(seed, repeats);
                default -> text(seed, repeats);
            };
        }

        /** Returns the fast paths' verdict, if they have one, after confirming it by brute force. */
        Optional<Boolean> judge() {
            History played = history.play();
            Optional<ObjectVerdict> found = confirmedVerdict(model, played);
            assertThat(verdict(model, amongOthers(played)).map(ObjectVerdict::event))
                    .isEqualTo(found.map(verdict -> amongOthers(verdict.event())));
            return found.map(ObjectVerdict::isLinearizable);
        }

        /** Spreads the events out, as in a history with many more objects. */
        private static List<Operation> amongOthers(History history) {
            return history.operations().stream()
                    .map(each -> new Operation(
                            each.process(),
                            each.key(),
                            each.function(),
                            each.input(),
                            each.outcome(),
                            each.output(),
                            amongOthers(each.invoked()),
                            each.completed() == null ? null : amongOthers(each.completed())))
                    .toList();
        }

        private static Moment amongOthers(Moment moment) {
            return new Moment(50 * moment.event(), moment.nanos());
        }

        private static OptionalInt amongOthers(OptionalInt event) {
            return event.isPresent() ? OptionalInt.of(50 * event.getAsInt()) : event;
        }
    }

    @Property(tries = 2_000, seed = "7193")
    void register_with_unique_values_matches_brute_force(@ForAll long seed) {
        isJudged(Sample.register(seed, 0));
    }

    @Property(tries = 2_000, seed = "3917")
    void cas_register_with_unique_values_matches_brute_force(@ForAll long seed) {
        isJudged(Sample.casRegister(seed, 0));
    }

    @Property(tries = 2_000, seed = "1793")
    void string_of_unique_pieces_matches_brute_force(@ForAll long seed) {
        isJudged(Sample.text(seed, 0));
    }

    @Property(tries = 2_000, seed = "7931")
    void queue_of_unique_elements_matches_brute_force(@ForAll long seed) {
        isJudged(Sample.fifoQueue(seed, 0));
    }

    @Property(tries = 2_000, seed = "1937")
    void unordered_queue_of_unique_elements_matches_brute_force(@ForAll long seed) {
        isJudged(Sample.unorderedQueue(seed, 0));
    }

    @Property(tries = 4_000, seed = "7139")
    void queue_with_empty_dequeues_matches_brute_force(@ForAll long seed) {
        isJudged(Sample.emptyQueue(seed, true));
    }

    @Property(tries = 4_000, seed = "3179")
    void unordered_queue_with_empty_dequeues_matches_brute_force(@ForAll long seed) {
        isJudged(Sample.emptyQueue(seed, false));
    }

    @Property(tries = 2_000, seed = "3719")
    void grow_only_set_matches_brute_force(@ForAll long seed) {
        isJudged(Sample.set(seed, 0));
    }

    @Property(tries = 4_000, seed = "7319")
    void set_with_removals_matches_brute_force(@ForAll long seed) {
        Sample sample = Sample.set(seed, 2);
        History played = sample.history.play();
        ObjectVerdict verdict = new SetReads().check(sample.model, played.operations(), Limits.steps(100_000));
        assertThat(verdict.event())
                .as("%s", played)
                .isEqualTo(new BruteForce(sample.model, played).firstFailingEvent());
        count(Optional.of(verdict.isLinearizable()));
    }

    @Property(tries = 4_000, seed = "1397")
    void monotonic_counter_matches_brute_force(@ForAll long seed) {
        isJudged(Sample.oneWayCounter(seed));
    }

    @Property(tries = 4_000, seed = "9371")
    void history_with_repeated_values_is_declined_or_matches_brute_force(@ForAll long seed) {
        Sample.any(seed, 5).judge();
    }

    @Test
    void piece_keeps_its_real_time_constraints_when_it_joins_a_chain() {
        String script = """
                1 put "a"; 2 get; 3 append "t"
                4 put "c"; 4 ok; 3 ok
                4 get; 4 ok "c"; 2 ok "at"
                """;
        assertThat(textVerdict(script).isLinearizable()).isTrue();
        assertThat(textVerdict(script + "2 get; 2 ok \"at\"").event()).hasValue(10);
    }

    @Test
    void chain_keeps_the_earlier_of_two_covering_chains() {
        String script = """
                1 put "a"; 2 get; 3 append "t"; 5 append "u"
                4 put "c"; 4 ok; 5 ok; 6 get
                4 get; 4 ok "c"
                4 put "d"; 4 ok; 3 ok
                4 get; 4 ok "d"; 2 ok "atu"
                """;
        assertThat(textVerdict(script).isLinearizable()).isTrue();
        assertThat(textVerdict(script + "6 ok \"atu\"").event()).hasValue(16);
    }

    @Test
    void concurrent_dequeues_of_one_element_are_decided() {
        History history = Scripts.history("""
                1 enqueue "a"; 1 ok; 1 enqueue "b"; 1 ok
                2 dequeue; 1 dequeue; 1 ok "b"
                1 dequeue; 1 ok "a"; 2 ok "a"
                """);
        assertThat(confirmedVerdict(Models.named("fifo-queue", null), history)).isPresent();
    }

    private static ObjectVerdict textVerdict(String script) {
        return confirmedVerdict(TEXT, Scripts.history(script)).orElseThrow();
    }

    /** Returns the fast paths' verdict after comparing it with brute force, or empty if no fast path applies. */
    private static Optional<ObjectVerdict> confirmedVerdict(Model<?> model, History history) {
        Optional<ObjectVerdict> found = verdict(model, history.operations());
        found.ifPresent(verdict -> {
            assertThat(verdict.event()).as("%s", history).isEqualTo(new BruteForce(model, history).firstFailingEvent());
            if (verdict.isLinearizable()) {
                BruteForce.assertValidOrder(model, history.operations(), verdict.order());
            }
        });
        return found;
    }

    private static void isJudged(Sample sample) {
        Optional<Boolean> linearizable = sample.judge();
        assertThat(linearizable).isPresent();
        count(linearizable);
    }

    private static void count(Optional<Boolean> linearizable) {
        Statistics.collect(linearizable.map(String::valueOf).orElse("left"));
        Statistics.coverage(coverage -> {
            coverage.check("true").percentage(share -> share > 15);
            coverage.check("false").percentage(share -> share > 15);
        });
    }

    private static <S> Optional<ObjectVerdict> verdict(Model<S> model, List<Operation> operations) {
        for (FastPath path : FastPath.ALL) {
            ObjectVerdict verdict = path.check(model, operations, LIMITS);
            if (verdict != null) {
                return Optional.of(verdict);
            }
        }
        return Optional.empty();
    }
}
