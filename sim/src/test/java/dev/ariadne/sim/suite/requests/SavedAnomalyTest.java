package dev.ariadne.sim.suite.requests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.effects.compare.ColumnMask;
import dev.ariadne.sim.effects.compare.Difference;
import dev.ariadne.sim.effects.compare.SerialOutcomes.Mismatch;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanFormatException;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.observe.WrongData;
import dev.ariadne.sim.suite.requests.Anomaly.Participant;
import dev.ariadne.sim.suite.requests.Conclusion.Comparison;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SavedAnomalyTest {
    private static final String ENDPOINT = "POST /seats/{student}";
    private static final Subject RACE = Subject.race(ENDPOINT, ENDPOINT);
    private static final String ANN = "POST /seats/Ann";

    /** Saves a race of Ann's request with a second one, and reads the plan again. */
    private static SavedAnomaly saved(String second, ColumnMask... columns) throws PlanFormatException {
        WrongData.Parts parts = new WrongData.Parts(List.of(), List.of(), List.of());
        WrongData data = new WrongData("", List.of("seat"), List.of(), List.of(), List.of(), 0, parts);
        Anomaly anomaly = new Anomaly(
                RACE,
                new Mismatch(new Difference(0, "", Evidence.NONE, data), List.of(columns), null),
                List.of(new Participant(ANN, "", List.of()), new Participant(second, "", List.of())),
                List.of());
        Plan plan = SavedAnomaly.addTo(new Plan("sim", 1, new TreeMap<>(), List.of(), List.of()), anomaly);
        return new SavedAnomaly(PlanText.read(PlanText.write(plan)));
    }

    private static Optional<String> gapIn(SavedAnomaly saved, Comparison... comparisons) {
        return saved.gapIn(new Conclusion(
                new CallId("test", 1, ENDPOINT),
                "",
                List.of(RACE),
                List.of(),
                List.of(comparisons),
                /* writesInBackground= */ false,
                0,
                List.of()));
    }

    @Test
    void excused_difference_of_the_same_experiment_prevents_verification() throws PlanFormatException {
        Comparison excused =
                new Comparison(RACE, /* hasOtherRequest= */ false, List.of(), List.of("extra rows in seat"));

        assertThat(gapIn(saved(ANN), excused)).contains("Ariadne cannot check the extra rows in seat.");
    }

    private static Comparison withCopy(ColumnMask... masks) {
        return new Comparison(RACE, /* hasOtherRequest= */ false, List.of(masks), List.of());
    }

    private static Comparison withOtherCall(ColumnMask... masks) {
        return new Comparison(RACE, /* hasOtherRequest= */ true, List.of(masks), List.of());
    }

    @Test
    void race_with_the_copy_does_not_replace_a_race_with_another_call() throws PlanFormatException {
        SavedAnomaly saved = saved("POST /seats/Bob");

        assertThat(gapIn(saved, withCopy())).get().asString().endsWith("no longer succeeds.");
        assertThat(gapIn(saved, withCopy(), withOtherCall())).isEmpty();
    }

    @Test
    void new_mask_is_a_gap_only_in_the_column_and_the_experiment_of_the_finding() throws PlanFormatException {
        String column = "seat.details/row, number=\n";
        SavedAnomaly saved = saved(ANN, new ColumnMask(column, ColumnMask.EXACT));
        ColumnMask mask = new ColumnMask(column, 1);

        assertThat(gapIn(saved, withCopy(mask))).get().asString().startsWith("The values of " + column + " cannot");
        assertThat(gapIn(saved, withCopy(new ColumnMask("seat.token", 1)), withOtherCall(mask)))
                .isEmpty();
    }

    @Test
    void mask_that_the_finding_already_had_is_not_a_gap() throws PlanFormatException {
        SavedAnomaly saved = saved(ANN, new ColumnMask("seat.holder", 1));

        assertThat(gapIn(saved, withCopy(new ColumnMask("seat.holder", 1)))).isEmpty();
        assertThat(gapIn(saved, withCopy(new ColumnMask("seat.holder", 0)))).isPresent();
    }
}
