package dev.ariadne.sim.effects.compare;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.check.Direction;
import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.effects.compare.Difference.Former;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the entries of accepted findings from version 0.7.0 still name their differences. */
class FormerIdsTest {
    private static List<Difference> differencesOfLostRow(int attempts) {
        return FakeService.check(app -> app.handle(id -> {
                    app.insert("orders", "name", id, "attempts", app.isHit ? attempts : 0);
                    if (!app.isHit) {
                        app.insert("seat", "name", id);
                    }
                }))
                .differences();
    }

    @Test
    void former_id_omits_a_count_of_attempts_that_is_zero_without_faults() {
        Evidence withoutAttempts =
                Iterables.getOnlyElement(differencesOfLostRow(0)).evidence();

        assertThat(Iterables.getOnlyElement(differencesOfLostRow(2)).formers())
                .map(Former::evidence)
                .contains(withoutAttempts);
    }

    @Test
    void rows_without_an_owner_keep_the_id_that_they_shared_with_their_history() {
        List<Difference> found = FakeService.check(app -> {
                    app.handle(id -> {
                        app.insert("orders", "name", id);
                        app.insert("journal", "what", "create");
                    });
                    app.handle(id -> {
                        app.insert("payment", "name", id);
                        if (!app.isHit) {
                            app.insert("ticket", "kind", "standard");
                            app.insert("journal", "what", "pay");
                        }
                    });
                })
                .differences();

        Evidence ofBothTables = Evidence.of(Evidence.Kind.REQUEST, "POST /0 or a later request")
                .and(Evidence.ofAll(List.of(missingIn("journal"), missingIn("ticket"))));
        assertThat(found)
                .hasSize(2)
                .allSatisfy(
                        each -> assertThat(each.formers()).map(Former::evidence).contains(ofBothTables));
    }

    private static Evidence missingIn(String table) {
        return Evidence.of(Evidence.Kind.TABLE, table).and(Evidence.of(Direction.MISSING));
    }
}
