package dev.ariadne.checker.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.Sampled;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.knossos.Knossos;
import dev.ariadne.checker.search.RandomHistory.Kind;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.statistics.Statistics;

/** Compares the engines with brute force on small histories. Each has a long prefix, so its bit masks cross a word boundary. */
@Sampled
class AgainstBruteForceTest {
    private static final long STEP_BUDGET = 100_000;
    private static final List<Integer> PADDINGS = List.of(0, 0, 62, 64, 130);

    private static final List<Engine> ENGINES =
            List.of(new AutoEngine(), new FrontierEngine(), new WingGongLowe(), Knossos.linear(), Knossos.wgl());

    @Property(tries = 8_000, seed = "7193")
    void verdict_after_padding_matches_brute_force(@ForAll long seed, @ForAll boolean isKeyed) {
        int padding = PADDINGS.get(Math.floorMod(seed, PADDINGS.size()));
        RandomHistory random = new RandomHistory(seed, isKeyed ? Kind.KEY_VALUE : Kind.CAS_REGISTER, 9, padding);
        List<Operation> operations = random.operations();

        BruteForce truth = new BruteForce(random.model, new History(operations.subList(padding, operations.size())));
        for (Engine engine : ENGINES) {
            Verdict verdict =
                    LinearizabilityChecker.check(engine, random.model, random.history, Limits.steps(STEP_BUDGET));
            assertThat(verdict.event()).isEqualTo(truth.firstFailingEvent());
            assertThat(verdict.isLinearizable()).isEqualTo(truth.isLinearizable());
        }
        Statistics.collect(truth.isLinearizable());
        Statistics.coverage(coverage -> {
            coverage.check(true).percentage(share -> share > 20);
            coverage.check(false).percentage(share -> share > 20);
        });
    }
}
