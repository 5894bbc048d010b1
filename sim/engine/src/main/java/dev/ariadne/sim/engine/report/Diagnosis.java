package dev.ariadne.sim.engine.report;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.Conclusion;
import dev.ariadne.sim.engine.cause.Section;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.world.Activity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that Ariadne has found out about one failure. The text report, the JSON results and the page are rendered from this record.
 *
 * @param failed the smallest run that shows the failure
 * @param stem the common prefix of the names of the failure's files
 * @param replay the command that replays that run, or null if no command does
 * @param shown the traced repetition of that run, or null if there is none. It differs from that run if the test is not deterministic.
 * @param evidence the sections that precede the cause
 * @param remarks the sections that follow the cause
 * @param fields further values for the end of the report, by their labels
 */
public record Diagnosis(
        RunResult failed,
        String stem,
        @Nullable ReplayLine replay,
        @Nullable TracedRun shown,
        List<Section> evidence,
        Conclusion conclusion,
        List<Section> remarks,
        Map<String, String> fields) {
    public Diagnosis {
        evidence = List.copyOf(evidence);
        remarks = List.copyOf(remarks);
        fields = ImmutableMap.copyOf(fields);
    }

    /** Returns the diagnosis of a failure that has not been examined. */
    public static Diagnosis of(RunResult failed, String stem, @Nullable ReplayLine replay) {
        return new Diagnosis(failed, stem, replay, null, List.of(), Conclusion.NONE, List.of(), Map.of());
    }

    public Diagnosis showing(@Nullable TracedRun run) {
        return new Diagnosis(failed, stem, replay, run, evidence, conclusion, remarks, fields);
    }

    public Diagnosis withRemark(Section remark) {
        List<Section> all = Stream.concat(remarks.stream(), Stream.of(remark)).toList();
        return new Diagnosis(failed, stem, replay, shown, evidence, conclusion, all, fields);
    }

    public Diagnosis withField(String label, String value) {
        Map<String, String> all = new LinkedHashMap<>(fields);
        all.put(label, value);
        return new Diagnosis(failed, stem, replay, shown, evidence, conclusion, remarks, all);
    }

    public SeedFailure failure() {
        return Objects.requireNonNull(failed.failure());
    }

    /** Returns the traced run if it shows the failure. */
    public Optional<TracedRun> reproduced() {
        return Optional.ofNullable(shown)
                .filter(run -> run.result() instanceof Ended && run.result().failsLike(failed));
    }

    /** Returns the race or the delay that the failure needs, if the run has no fault or deadlock that could also explain it. */
    public Optional<Cause> race() {
        return conclusion
                .switches()
                .filter(any -> failed.faultsBeforeFailure().isEmpty() && !FailureKind.isDeadlock(failure()));
    }

    public List<Activity> keyActivities() {
        return Section.keyActivities(evidence, conclusion.cause());
    }
}
