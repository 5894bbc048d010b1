package dev.ariadne.sim.engine.search;

import static dev.ariadne.sim.nemesis.FaultKind.CUT_LINK;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.nemesis.Costs;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.world.Draws;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the stages of the trials, and the order in which a new or a resumed sweep tries them. */
class StagesTest {
    private static List<Trial> trials(RecordedRun run, Round round) {
        List<Trial> trials = new ArrayList<>();
        new TrialFinder(trials::add, round, Draws.of(1, "test")).learnFromCalmRun(1, run.survey());
        return trials;
    }

    private static String describe(Trial trial) {
        return trial.stage().number() + ": " + trial.goal().label() + " at "
                + Integer.parseInt(trial.goal().step().id(), 16);
    }

    /** One line opens a connection, which commits once, and then regularly makes two queries and a commit. */
    private static RecordedRun transaction(FaultKind kind) throws IOException {
        return new RecordedRun(kind)
                .queries(1, 7, true, 3)
                .queries(2, 7, false, 3, 9)
                .queries(3, 7, false, 3, 9)
                .queries(4, 7, true, 3, 9);
    }

    @Test
    void first_stage_has_one_fault_at_the_regular_commit_and_the_queries_of_a_line_count_once() throws IOException {
        assertThat(trials(transaction(CUT_LINK), Round.FIRST))
                .map(StagesTest::describe)
                .containsExactlyInAnyOrder(
                        "1: outgoing cut at 4",
                        "2: incoming cut at 4",
                        "3: outgoing cut at 1",
                        "3: incoming cut at 1",
                        "3: outgoing cut at 2",
                        "3: incoming cut at 2");
    }

    @Test
    void later_rounds_try_every_query() throws IOException {
        assertThat(trials(transaction(RESET), Round.FIRST.next()))
                .map(StagesTest::describe)
                .contains("3: reset at 2", "3: reset at 3");
    }

    /** Returns the trials in the order of their runs. */
    private static List<String> order(RecordedRun run, SweepProgress progress) {
        TrialQueue queue = new TrialQueue();
        trials(run, Round.FIRST).forEach(trial -> queue.add(trial, progress.orderOf(trial)));
        List<String> order = new ArrayList<>();
        while (queue.size() > 0) {
            TrialRun next = queue.propose(Round.FIRST, Draws.of(1, "test"), new Series(Costs.UNKNOWN, 0), false);
            queue.take(next);
            next.trials().forEach(trial -> order.add(describe(trial)));
        }
        return order;
    }

    /** The steps are passed at the same time, so that each needs a run of its own. */
    private static RecordedRun threeSends(FaultKind kind, int changedLine) throws IOException {
        return new RecordedRun(kind)
                .changes(changedLine)
                .sends(1, 2, 1, 5)
                .sends(1, 2, 2, 5)
                .sends(1, 2, 3, 5);
    }

    @Test
    void first_stage_is_complete_before_another_fault_gets_a_run() throws IOException {
        RecordedRun run = new RecordedRun(CUT_LINK);
        for (int line = 1; line <= 20; line++) {
            run.sends(1, 2, line, 5);
        }

        assertThat(order(run, SweepProgress.none()))
                .map(trial -> trial.charAt(0))
                .hasSize(40)
                .startsWith('1')
                .endsWith('2')
                .isSorted();
    }

    /** Returns the saved progress of a job that has tried only one of the three sends. */
    private static List<String> saved(int line, boolean hasPassed) throws IOException {
        List<Trial> trials = trials(threeSends(RESET, 0), Round.FIRST);
        SweepProgress progress = SweepProgress.none();
        progress.seen(trials.stream().map(trial -> trial.goal().step()).toList());
        progress.tried(trials.get(line - 1), hasPassed);
        return progress.text().lines().toList();
    }

    @Test
    void resumed_sweep_tries_changed_steps_then_untried_steps_and_then_the_rest() throws IOException {
        assertThat(order(threeSends(RESET, 3), new SweepProgress(saved(1, true))))
                .containsExactly("1: reset at 3", "1: reset at 2", "1: reset at 1");
    }

    @Test
    void passed_trial_is_repeated_first_if_its_code_has_changed() throws IOException {
        assertThat(order(threeSends(RESET, 2), new SweepProgress(saved(2, true))))
                .startsWith("1: reset at 2");
    }

    @Test
    void failed_trial_is_repeated_first() throws IOException {
        assertThat(order(threeSends(RESET, 0), new SweepProgress(saved(3, false))))
                .startsWith("1: reset at 3");
    }

    @Test
    void trial_that_missed_its_step_runs_last_and_does_not_count_as_tried() throws IOException {
        List<Trial> trials = trials(threeSends(RESET, 0), Round.FIRST);
        SweepProgress second = new SweepProgress(saved(2, true));
        second.missed(trials.get(0));
        SweepProgress third = new SweepProgress(second.text().lines().toList());
        StageCounts counts = new StageCounts(third);
        trials.forEach(trial -> counts.planned(trial, List.of()));

        assertThat(order(threeSends(RESET, 0), third))
                .containsExactly("1: reset at 3", "1: reset at 2", "1: reset at 1");
        assertThat(counts.report(false)).containsExactly(new StageCounts.StageReport(Stage.EFFECTS, 3, 1, 1, false, 0));
        counts.tried(trials.get(2));
        assertThat(counts.report(false)).containsExactly(new StageCounts.StageReport(Stage.EFFECTS, 3, 2, 1, true, 0));
    }

    @Test
    void progress_of_another_format_is_ignored() throws IOException {
        List<String> lines = new ArrayList<>(saved(1, true));
        lines.set(0, "ariadne-progress 2");

        assertThat(order(threeSends(RESET, 0), new SweepProgress(lines)))
                .containsExactly("1: reset at 1", "1: reset at 2", "1: reset at 3");
    }

    private static StageCounts.StageReport firstStageAfter(SweepProgress progress) throws IOException {
        StageCounts counts = new StageCounts(progress);
        trials(threeSends(RESET, 0), Round.FIRST).forEach(trial -> counts.planned(trial, List.of()));
        return counts.report(false).get(0);
    }

    @Test
    void faults_of_other_code_or_of_a_file_without_its_checksum_complete_no_stage() throws IOException {
        SweepProgress first = SweepProgress.none();
        first.dependsOn("a");
        first.calmRunEnded("1", "hash");
        trials(threeSends(RESET, 0), Round.FIRST).forEach(trial -> first.tried(trial, true));
        List<String> lines = first.text().lines().toList();
        SweepProgress same = new SweepProgress(lines);
        same.dependsOn("a");
        SweepProgress otherFile = new SweepProgress(lines);
        otherFile.dependsOn("b");
        SweepProgress otherRun = new SweepProgress(lines);
        otherRun.calmRunEnded("1", "another hash");
        SweepProgress ofLastRelease = new SweepProgress(
                lines.stream().takeWhile(line -> !line.startsWith("row")).toList());
        SweepProgress truncated = new SweepProgress(lines.subList(0, lines.size() - 1));

        assertThat(firstStageAfter(same).isComplete()).isTrue();
        for (SweepProgress outdated : List.of(otherFile, otherRun, ofLastRelease, truncated)) {
            assertThat(firstStageAfter(outdated))
                    .isEqualTo(new StageCounts.StageReport(Stage.EFFECTS, 3, 0, 0, false, 3));
        }
    }

    @Test
    void passed_trial_is_repeated_if_it_leads_to_an_open_trial_of_an_earlier_job() throws IOException {
        List<Trial> trials = trials(threeSends(RESET, 0), Round.FIRST);
        SweepProgress first = SweepProgress.none();
        StageCounts earlier = new StageCounts(first);
        earlier.planned(trials.get(0), List.of());
        first.tried(trials.get(0), true);
        earlier.planned(trials.get(1), List.of(trials.get(0)));
        earlier.save();
        StageCounts later =
                new StageCounts(new SweepProgress(first.text().lines().toList()));
        later.planned(trials.get(0), List.of());

        assertThat(later.leadsToOpenTrials(trials.get(0))).isTrue();
        assertThat(later.openTrials()).hasSize(1);
    }
}
