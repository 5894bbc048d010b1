package dev.ariadne.sim.cause;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import dev.ariadne.sim.story.Cause;
import dev.ariadne.sim.story.SourceFile;
import dev.ariadne.sim.world.Chronicle;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The causes and facts that the experiments support for a failure. If no fact qualifies as a cause, the report has only the facts.
 *
 * @param causes the most likely first; empty if the experiments support none
 * @param facts a line for each examined fault, followed by indented lines with its decisive duration and its effects
 * @param passing the nearest passing run, or null if none is known
 */
@Internal
public record Conclusion(List<Cause> causes, List<String> facts, Experiment.@Nullable PassingRun passing) {
    public static final Conclusion NONE = new Conclusion(List.of(), List.of(), null);

    private static final int CAUSES_MAX = 3;

    /** Returns the conclusion for a run without experiments. */
    public static Conclusion of(Chronicle run) {
        return of(run, Optional.empty(), List.of(), (packageName, fileName) -> Optional.empty());
    }

    /**
     * Returns the conclusion for a failing run.
     *
     * @param race the result of {@link Races#find}
     * @param experiments one for each examined fault, the latest fault first
     */
    public static Conclusion of(
            Chronicle run, Optional<Cause> race, List<Experiment> experiments, SourceFile.Finder sources) {
        List<Cause> patterns = Patterns.of(run);
        List<FaultEffects> faults = experiments.stream()
                .map(experiment -> new FaultEffects(run, experiment, patterns, sources))
                .toList();
        List<FaultEffects.Candidate> candidates = faults.stream()
                .flatMap(fault -> fault.candidates(nextFault(faults, fault.faultTime())).stream())
                .sorted(FaultEffects.Candidate.ORDER)
                .toList();
        Set<Cause.Kind> kinds = EnumSet.noneOf(Cause.Kind.class);
        List<Cause> causes = Streams.concat(
                        patterns.stream().filter(pattern -> pattern.kind() == Cause.Kind.DEADLOCK),
                        race.stream(),
                        candidates.stream().limit(1).map(FaultEffects.Candidate::cause),
                        patterns.stream().filter(pattern -> experiments.isEmpty() && needsNoFault(pattern, run)),
                        candidates.stream()
                                .filter(other -> other.type() == Fact.Type.PATTERN)
                                .map(FaultEffects.Candidate::cause))
                .filter(cause -> kinds.add(cause.kind()))
                .limit(CAUSES_MAX)
                .toList();
        Optional<Experiment> decisive = Stream.concat(
                        candidates.stream().map(FaultEffects.Candidate::experiment), experiments.stream())
                .findFirst();
        return new Conclusion(
                causes,
                Lists.reverse(faults).stream()
                        .flatMap(fault -> fault.lines().stream())
                        .toList(),
                decisive.map(Experiment::nearest).orElse(null));
    }

    private static long nextFault(List<FaultEffects> faults, long time) {
        return faults.stream()
                .mapToLong(FaultEffects::faultTime)
                .filter(other -> other > time)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns whether a pattern explains a failure without an experiment on the faults. */
    private static boolean needsNoFault(Cause pattern, Chronicle run) {
        boolean hasFaults = run.events().stream().anyMatch(event -> event.kind().equals("nemesis"));
        return switch (pattern.kind()) {
            case PROCESS_DEATH, THREAD_DEATH -> !hasFaults || pattern.concernsFailure();
            case LOST_UPDATE -> !hasFaults;
            default -> false;
        };
    }
}
