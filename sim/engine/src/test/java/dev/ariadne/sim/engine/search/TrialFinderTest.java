package dev.ariadne.sim.engine.search;

import static dev.ariadne.sim.engine.search.RecordedRun.OUTAGE;
import static dev.ariadne.sim.engine.search.RecordedRun.SECOND;
import static dev.ariadne.sim.nemesis.FaultKind.CUT_LINK;
import static dev.ariadne.sim.nemesis.FaultKind.KILL;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.nemesis.KindInfo;
import dev.ariadne.sim.nemesis.KindInfo.Place;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.Rule;
import dev.ariadne.sim.nemesis.Script;
import dev.ariadne.sim.world.Draws;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TrialFinderTest {
    private static final String KILL_1 = "crash node=1 kind=PROCESS_KILL down=100000000";

    private final List<Trial> trials = new ArrayList<>();
    private final TrialFinder finder = new TrialFinder(trials::add, Round.FIRST, Draws.of(1, "test"));

    private List<Trial> atSteps(RecordedRun calm) {
        finder.learnFromCalmRun(1, calm.survey());
        return trials.stream().filter(trial -> trial.goal() != null).toList();
    }

    /** Returns the new trials after a run in which the trial has taken effect at 5 s, except the crashes after a recovery. */
    private List<Trial> after(Trial trial, RecordedRun run) {
        trials.clear();
        Script script = new Script(0, Optional.of(run.space), trial.lines());
        List<TrialFinder.Applied> applied = List.of(new TrialFinder.Applied(trial, 5 * SECOND, 5 * SECOND));
        finder.learnFromFaults(trial.group().phase(), 2, script, applied, run.survey());
        return trials.stream()
                .filter(each -> each.rule() != Rule.AFTER_RECOVERY)
                .toList();
    }

    private static String text(Trial trial) {
        return trial.lines().stream().map(line -> PlanText.write(line.fault())).collect(Collectors.joining("; "));
    }

    @ParameterizedTest
    @EnumSource
    void each_kind_is_tried_at_the_steps_that_its_row_names(FaultKind kind) throws IOException {
        RecordedRun run =
                new RecordedRun(kind).sends(1, 2, 0, 5).writesAndSyncs(1, 1, 6).reads(1, 2, 7);
        List<Place> byLine = List.of(Place.SEND, Place.CHANGE, Place.READ);

        List<Place> places = atSteps(run).stream()
                .map(trial -> byLine.get(trial.goal().step().lines().get(0).getLineNumber()))
                .distinct()
                .toList();

        assertThat(places).isEqualTo(KindInfo.of(kind).places());
    }

    @Test
    void only_a_rare_file_change_gets_another_crash_at_a_later_pass() throws IOException {
        RecordedRun run = new RecordedRun(KILL)
                .writesAndSyncs(1, 1, 1)
                .writesAndSyncs(1, 1, 5)
                .writesAndSyncs(1, 2, 10)
                .writesAndSyncs(1, 2, 20)
                .writesAndSyncs(1, 3, 25);
        finder.learnFromCalmRun(1, run.survey());

        assertThat(trials)
                .filteredOn(trial -> trial.rule() == Rule.AT_STEP && trial.goal() == null)
                .map(TrialFinderTest::text)
                .singleElement()
                .asString()
                .contains("App.java:2", "nth=2", KILL_1);
    }

    @Test
    void step_of_one_machine_belongs_to_a_role_and_a_shared_step_is_tried_on_each_machine() throws IOException {
        RecordedRun run =
                new RecordedRun(KILL).sends(1, 2, 1, 5).sends(1, 3, 2, 6).sends(2, 3, 2, 7);

        assertThat(atSteps(run))
                .map(trial -> trial.rank() + " " + text(trial))
                .containsExactly(
                        "0 at-site node=1 site=App.java:1@00000001>2* nth=1 inject=" + KILL_1,
                        "0 at-site node=1 site=App.java:2@00000002>3 nth=1 inject=" + KILL_1,
                        "1 at-site node=2 site=App.java:2@00000002>3 nth=1 inject=crash node=2 kind=PROCESS_KILL down=100000000");
    }

    @Test
    void client_is_not_crashed_but_its_links_are_cut() throws IOException {
        assertThat(atSteps(new RecordedRun(KILL, CUT_LINK).sends(3, 1, 1, 5)))
                .map(trial -> trial.goal().label())
                .containsExactly("outgoing cut", "incoming cut");
    }

    @Test
    void step_after_the_window_gets_no_trial() throws IOException {
        assertThat(atSteps(new RecordedRun(KILL).sends(1, 2, 1, 31))).isEmpty();
    }

    @Test
    void outage_is_also_tried_above_and_then_below_a_timeout() throws IOException {
        List<Trial> pauses = atSteps(new RecordedRun(PAUSE).sends(1, 3, 1, 5).waitsAtMost(SECOND));

        assertThat(pauses).map(Trial::span).containsExactly(OUTAGE, 1_100_000_000L, 900_000_000L);
        assertThat(pauses).map(Trial::rank).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void one_of_several_clients_is_paused_before_a_response_and_before_a_request() throws IOException {
        FaultSpace.Timing timing = new RecordedRun(PAUSE).space.timing();
        List<Integer> server = List.of(1);
        List<Integer> clients = List.of(2, 3);
        FaultSpace space = new FaultSpace(
                List.of("PAUSE"), List.of(), new TreeMap<>(), server, clients, server, clients, true, false, timing);

        assertThat(atSteps(new RecordedRun(space).sends(3, 1, 1, 5).sends(1, 3, 2, 6)))
                .map(trial -> (Fault.AtSite) trial.lines().get(0).fault())
                .filteredOn(aimed -> aimed.fault().equals(new Fault.Pause(3, OUTAGE)))
                .map(Fault.AtSite::node)
                .containsExactlyInAnyOrder(1, 3);
    }

    @Test
    void step_that_only_a_fault_reaches_gets_further_faults_up_to_three_in_a_row() throws IOException {
        Trial first = atSteps(new RecordedRun(KILL).sends(1, 2, 1, 5)).get(0);

        List<Trial> pairs = after(first, new RecordedRun(KILL).sends(1, 2, 1, 5).writesAndSyncs(1, 2, 6));
        assertThat(pairs)
                .map(TrialFinderTest::text)
                .containsExactly(text(first) + "; at-site node=1 site=App.java:2@00000002* nth=1 inject=" + KILL_1);

        List<Trial> triples = after(pairs.get(0), new RecordedRun(KILL).writesAndSyncs(1, 3, 6));
        assertThat(triples).map(trial -> trial.lines().size()).containsExactly(3);
        assertThat(after(triples.get(0), new RecordedRun(KILL).writesAndSyncs(1, 4, 6)))
                .isEmpty();
    }

    @Test
    void role_that_another_machine_takes_over_gets_two_overlapping_outages() throws IOException {
        Trial pause = atSteps(new RecordedRun(PAUSE).sends(1, 3, 1, 3, 4, 5)).get(0);

        List<Trial> handovers = after(pause, new RecordedRun(PAUSE).sends(2, 3, 1, 6, 7, 8));

        Fault ofHolder = new Fault.AtSite(1, "App.java:1@00000001>3*", 1, new Fault.Pause(1, OUTAGE));
        assertThat(handovers)
                .map(Trial::lines)
                .containsExactly(
                        List.of(new Script.Line(0, "PAUSE", ofHolder), new Script.Line(OUTAGE / 2, "PAUSE", ofHolder)));
    }

    @Test
    void last_change_of_a_recovery_is_followed_by_a_crash() throws IOException {
        Trial first = atSteps(new RecordedRun(KILL).writesAndSyncs(1, 1, 5)).get(0);

        after(
                first,
                new RecordedRun(KILL)
                        .writesAndSyncs(1, 2, 6)
                        .writesAndSyncs(1, 3, 7)
                        .writesAndSyncs(1, 1, 8));
        assertThat(crashesAfterRecovery())
                .containsExactly("7999999999 at-site node=1 site=App.java:1@00000001 nth=1 inject=" + KILL_1);

        after(first, new RecordedRun(KILL).writesAndSyncs(1, 4, 6));
        assertThat(crashesAfterRecovery()).containsExactly("6100000000 " + KILL_1);
    }

    private List<String> crashesAfterRecovery() {
        return trials.stream()
                .filter(trial -> trial.rule() == Rule.AFTER_RECOVERY)
                .map(trial -> trial.repeatedRun().lines().get(1))
                .map(line -> line.offset() + " " + PlanText.write(line.fault()))
                .toList();
    }
}
