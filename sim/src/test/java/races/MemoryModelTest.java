package races;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.litmus.AxiomaticModel;
import dev.ariadne.sim.litmus.Litmus;
import dev.ariadne.sim.litmus.Litmus.Mode;
import dev.ariadne.sim.litmus.Litmus.Operation;
import dev.ariadne.sim.litmus.Litmus.Step;
import dev.ariadne.sim.litmus.Litmus.Storage;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import searching.Launches;

/** Compares the outcomes that the default search produces with those of the {@link AxiomaticModel}. {@code -Dlitmus.programs} generates more programs. */
@Tag("live")
@Tag("rotated")
class MemoryModelTest {
    private static final Launches INTERPRETER = new Launches(LitmusInterpreter.class);

    private static Set<String> outcomesOf(Litmus program) {
        Litmus.current = program;
        SmallTestSearchTest.outputOfPassing(INTERPRETER, "run");
        return program.outcomes;
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Integer.getInteger("litmus.programs", 8));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void generated_program_has_no_forbidden_outcome(long seed) {
        Litmus program = generate(new Random(seed * 0x9E3779B97F4A7C15L));

        assertThat(outcomesOf(program)).as("%s", program).isNotEmpty().isSubsetOf(AxiomaticModel.outcomesOf(program));
    }

    /** Each thread alternates between the variables, because only such a program can show a reordering. */
    private static Litmus generate(Random random) {
        List<List<Step>> threads = new ArrayList<>();
        int count = 2 + random.nextInt(2);
        for (int thread = 0; thread < count; thread++) {
            List<Step> steps = new ArrayList<>();
            int accesses =
                    count == 2 ? 2 + random.nextInt(2) : 1 + random.nextInt(thread == 0 ? 2 : 1) + Math.min(thread, 1);
            for (int i = 0; i < accesses; i++) {
                if (i > 0 && random.nextInt(4) == 0) {
                    steps.add(new Step(Operation.FENCE, oneOf(random, Mode.ACQUIRE, Mode.RELEASE, Mode.VOLATILE), 0));
                }
                steps.add(access(random, random.nextInt(8) == 0 ? random.nextInt(2) : (thread + i) % 2));
            }
            threads.add(steps);
        }
        return new Litmus(oneOf(random, Storage.values()), threads);
    }

    private static Step access(Random random, int variable) {
        return switch (random.nextInt(10)) {
            case 0 -> new Step(Operation.GET_AND_SET, Mode.VOLATILE, variable);
            case 1 ->
                new Step(
                        Operation.COMPARE_AND_EXCHANGE,
                        oneOf(random, Mode.ACQUIRE, Mode.RELEASE, Mode.VOLATILE),
                        variable);
            case 2, 3, 4, 5 ->
                new Step(
                        Operation.WRITE, oneOf(random, Mode.PLAIN, Mode.OPAQUE, Mode.RELEASE, Mode.VOLATILE), variable);
            default ->
                new Step(Operation.READ, oneOf(random, Mode.PLAIN, Mode.OPAQUE, Mode.ACQUIRE, Mode.VOLATILE), variable);
        };
    }

    @SafeVarargs
    private static <T> T oneOf(Random random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "FIELD | WRITE OPAQUE x; WRITE OPAQUE y | READ OPAQUE y; READ OPAQUE x | 4",
                "ARRAY | WRITE PLAIN x; WRITE RELEASE y | READ OPAQUE y; READ PLAIN x | 4",
                "FIELD | WRITE PLAIN x; WRITE RELEASE y | READ ACQUIRE y; READ PLAIN x | 3",
                "ARRAY | WRITE PLAIN x; FENCE RELEASE x; WRITE PLAIN y | READ PLAIN y; FENCE ACQUIRE x; READ PLAIN x | 3",
                "ATOMIC | WRITE RELEASE x; READ VOLATILE y | WRITE VOLATILE y; READ VOLATILE x | 4",
                "VOLATILE_FIELD | WRITE RELEASE x; READ VOLATILE y | WRITE VOLATILE y; READ VOLATILE x | 4",
                "ATOMIC | WRITE VOLATILE x; READ VOLATILE y | WRITE VOLATILE y; READ VOLATILE x | 3",
                "FIELD | WRITE PLAIN x; FENCE VOLATILE x; READ PLAIN y | WRITE PLAIN y; FENCE VOLATILE x; READ PLAIN x | 3",
                "FIELD | WRITE VOLATILE x; WRITE PLAIN y | READ PLAIN y; READ VOLATILE x | 4",
                "ARRAY | WRITE PLAIN x; WRITE OPAQUE y | READ VOLATILE y; WRITE RELEASE x | 4",
                "FIELD | WRITE RELEASE x; WRITE PLAIN y | READ PLAIN y; GET_AND_SET VOLATILE x | 4",
                "ATOMIC | WRITE RELEASE x; READ VOLATILE y | WRITE VOLATILE y; WRITE RELEASE x | 4"
            })
    void classic_program_has_exactly_the_permitted_outcomes(Storage storage, String first, String second, int count) {
        Litmus program = Litmus.of(storage, first, second);

        assertThat(outcomesOf(program)).hasSize(count).isEqualTo(AxiomaticModel.outcomesOf(program));
    }
}
