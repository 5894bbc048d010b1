package dev.ariadne.scenarios.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.checker.history.Outcome;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.run.Launcher;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("live")
class StepRunTest {

    @ParameterizedTest
    @EnumSource
    void recorded_plan_repeats_the_run_with_and_without_a_trace(StepScenario scenario) throws IOException {
        for (long seed = 1; seed <= 2; seed++) {
            StepRun generated = StepRun.of(scenario.plan(seed), new Trace());
            Plan saved = PlanText.read(PlanText.write(generated.recordedPlan()));
            StepRun replayed = StepRun.of(saved, seed == 1 ? new Trace(new Chronicle()) : new Trace());

            assertThat(saved.operations()).hasSizeGreaterThan(20);
            assertThat(hash(replayed)).isEqualTo(hash(generated));
            assertThat(replayed.recordedPlan()).isEqualTo(saved);
        }
    }

    @ParameterizedTest
    @EnumSource
    void any_part_of_a_recorded_plan_is_valid(StepScenario scenario) {
        Plan plan = StepRun.of(scenario.plan(3), new Trace()).recordedPlan();
        Draws draws = Draws.of(1, "part");
        Plan part = plan.withOperations(
                plan.operations().stream().filter(line -> draws.nextBoolean()).toList());

        assertThat(StepRun.of(part, new Trace()).violation()).isNull();
    }

    @Test
    void isolated_leader_completes_no_write() {
        StepRun run = run("steps", "time out 1", "at 1 client=0 put k a", "drop 1 <-> 2,3", "at 1 client=0 put k b");

        assertThat(run.violation()).isNull();
        assertThat(run.counts().get(Count.DONE_UNDER_FAULTS)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2"})
    void follower_forwards_a_write_unless_it_is_cut_off_from_the_leader(String path) {
        Plan plan = plan("steps", "time out 1", "at 2 client=0 put k a", "drop 2 <-> 1", "at 2 client=1 put k b");
        StepRun run = StepRun.of(plan.withKnob("request-path", path), new Trace());

        assertThat(run.violation()).isNull();
        assertThat(run.counts().get(Count.DONE_UNDER_FAULTS)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "2"})
    void request_path_is_deterministic(String path) {
        StepRun generated = StepRun.of(StepScenario.STORE.plan(4).withKnob("request-path", path), new Trace());

        assertThat(hash(StepRun.of(generated.recordedPlan(), new Trace()))).isEqualTo(hash(generated));
    }

    @Test
    void distance_between_two_moves_limits_the_steps_between_them() {
        Plan plan = plan("steps", "time out 1", "drop 1 <-> 2,3", "at 1 client=0 get k");
        List<TimedOperation> hurried = new ArrayList<>(plan.operations());
        hurried.set(1, new TimedOperation(hurried.get(0).at() + StepCluster.STEP_NANOS, "drop 1 <-> 2,3"));

        assertThat(roles(plan)).contains("LEADER in term 2 under 1");
        assertThat(roles(plan.withOperations(hurried))).doesNotContain("LEADER in term 2 under 1");
    }

    @ParameterizedTest
    @CsvSource({"steps, at 1 client=0 put %s v%d", "steps-replica, at 1 submit %s %d"})
    void follower_catches_up_while_the_interval_between_snapshots_grows(String scenario, String write) {
        List<String> moves = new ArrayList<>(List.of("time out 1", "prevent restart of 3", "crash 3 by power-loss"));
        for (int key = 1; key <= 40; key++) {
            moves.add(write.formatted("k".repeat(500) + key, key));
        }
        Plan fixed = plan(scenario, moves.toArray(String[]::new))
                .withKnob("snapshot-entries", "2")
                .withKnob("catch-up-entries", "0");
        Plan growing = fixed.withKnob("log-growth-bytes", "8192");

        assertThat(snapshotsUntilCaughtUp(growing)).isBetween(3L, snapshotsUntilCaughtUp(fixed) / 2);
    }

    /** Runs a plan in which a follower needs a snapshot, and returns the number of indexes at which a node took one. */
    private static long snapshotsUntilCaughtUp(Plan plan) {
        List<String> lines = new ArrayList<>();
        StepRun run = StepRun.of(plan, new Trace(lines::add));

        assertThat(run.violation()).isNull();
        assertThat(run.counts().get(Count.SNAPSHOTS_INSTALLED)).isPositive();
        return Pattern.compile("snapshot-\\p{XDigit}{16}")
                .matcher(String.join("\n", lines))
                .results()
                .map(MatchResult::group)
                .distinct()
                .count();
    }

    @Test
    void failed_disk_call_stops_the_node_once() {
        StepRun run = run("steps", "time out 1", "fail next sync of 2", "at 1 client=0 put k a", "tick all");

        assertThat(run.violation()).isNull();
        assertThat(run.counts().get(Count.FAIL_STOPS)).isEqualTo(1);
        assertThat(run.counts().get(Count.STARTS)).isEqualTo(4);
    }

    @Test
    void failed_disk_call_fails_only_one_start() {
        StepRun run = run(
                "steps",
                "prevent restart of 2",
                "crash 2 by kill",
                "fail next read of 2",
                "end prevent restart of 2",
                "tick all");

        assertThat(run.violation()).isNull();
        assertThat(run.counts().get(Count.FAIL_STOPS)).isEqualTo(1);
    }

    @Test
    void deadline_for_responses_covers_the_timeout_of_a_client() {
        Plan plan = plan("steps", "time out 1", "at 1 client=0 put k v", "lose 100% of messages at 1")
                .withKnob("election-ticks", "4")
                .withKnob("request-path", "1");
        List<TimedOperation> moves = new ArrayList<>(plan.operations());
        moves.set(2, new TimedOperation(moves.get(1).at(), moves.get(2).operation()));

        assertThat(StepRun.of(plan.withOperations(moves), new Trace()).violation())
                .isNull();
    }

    @Test
    void deadline_for_progress_covers_the_timeout_of_a_disk() {
        Plan plan = plan("steps", "time out 1", "check liveness of 2,3 with others stalled");

        assertThat(StepRun.of(plan.withKnob("tick-millis", "5"), new Trace()).violation())
                .isNull();
    }

    @Test
    void plan_that_writes_one_value_twice_is_rejected() {
        assertThatThrownBy(() -> run("steps", "time out 1", "at 1 client=0 put k v", "at 1 client=1 put k v"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("choose another value");
        assertThatThrownBy(() -> run("steps-replica", "time out 1", "at 1 execute k 1 as a", "at 1 execute k 1 as b"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("choose another number");
    }

    @Test
    void codec_rejects_corrupted_messages() {
        StepRun run = run("steps", "delay 1 -> 2", "time out 1", "corrupt messages to 2", "end delay 1 -> 2");

        assertThat(run.violation()).isNull();
        assertThat(run.counts().get(Count.MESSAGES_DAMAGED)).isPositive();
    }

    @Test
    void replica_changes_its_members_and_applies_a_retry_once() {
        Plan plan = plan(
                        "steps-replica",
                        "time out 1",
                        "tick all",
                        "tick all",
                        "tick all",
                        "at 1 add 4",
                        "at 2 execute k 1 as c",
                        "at 3 execute k 1 as c",
                        "at 1 remove 3",
                        "at 4 read k")
                .withKnob("spares", "1");
        List<String> lines = new ArrayList<>();
        StepRun run = StepRun.of(plan, new Trace(lines::add));

        assertThat(run.violation()).isNull();
        assertThat(lines)
                .filteredOn(line -> line.endsWith("execute k 1 as c returns 1"))
                .hasSize(2);
        assertThat(lines).anyMatch(line -> line.endsWith("remove 3 returns 3"));
        assertThat(run.history().operations().get(1).outcome()).isEqualTo(Outcome.OK);
        assertThat(run.history().operations().get(1).output()).isEqualTo("k 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        steps         ; explode 1               ; is not a move
        steps         ; time out 4              ; there are nodes 1 to 3
        steps         ; end tick all            ; that fault does not last
        steps         ; drift 1 by 51%          ; the drift must be at most 50%
        steps         ; at 1 client=9 get k     ; there are clients 0 to 3
        steps         ; at 1 change auto v9     ; there are nodes 1 to 3
        steps         ; at 1 submit k 1         ; a request must be
        steps-replica ; at 1 client=0 get k     ; a request must be
        steps-replica ; at 1 remove 9           ; there are nodes 1 to 3
        """)
    void invalid_move_is_rejected(String scenario, String move, String reason) {
        assertThatThrownBy(() -> run(scenario, move))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void drift_must_not_exceed_the_margin_of_the_lease() {
        Plan plan = plan("steps", "drift 1 by -6%").withKnob("lease", "1");

        assertThatThrownBy(() -> StepRun.of(plan, new Trace())).hasMessageContaining("at most 5%");
    }

    @Test
    void manual_lists_every_move() throws IOException {
        String page = Files.readString(Launcher.checkout().orElseThrow().resolve("scenarios/README.md"));

        assertThat(Verb.values()).allSatisfy(verb -> assertThat(page).contains("`" + verb.syntax + "`"));
    }

    /** Returns a plan with default settings, in which the cluster finishes its work before each move. */
    private static Plan plan(String scenario, String... moves) {
        List<TimedOperation> lines = new ArrayList<>();
        for (String move : moves) {
            lines.add(new TimedOperation((lines.size() + 1) * 1_000_000_000L, move));
        }
        return new Plan(scenario, 1, new TreeMap<>(), List.of(), lines);
    }

    private static StepRun run(String scenario, String... moves) {
        return StepRun.of(plan(scenario, moves), new Trace());
    }

    /** Returns the roles that the nodes take before the faults end. */
    private static List<String> roles(Plan plan) {
        Chronicle chronicle = new Chronicle();
        StepRun.of(plan, new Trace(chronicle));
        return chronicle.events().stream()
                .takeWhile(event -> !event.is(EventKind.HEAL))
                .filter(event -> event.is(EventKind.ROLE))
                .map(Event::text)
                .toList();
    }

    private static String hash(StepRun run) {
        return run.sim().world().trace().hashText();
    }
}
