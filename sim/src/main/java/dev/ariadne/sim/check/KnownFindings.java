package dev.ariadne.sim.check;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The findings of earlier runs that a run continues past.
 *
 * <p>A <em>finding</em> is a failure after which the program could continue, such as an alarm, the failed assertion of an operation, or the death of a
 * library's thread. A frequent finding would hide every later failure of the same runs. A batch therefore passes the findings of its earlier runs to
 * the later ones, as knobs of their plans. A known finding is deferred: it fails the run at the end, and only if nothing else has. An accepted finding
 * does not fail the run.
 *
 * @param knobs the knobs of the findings, with their values
 */
@Internal
public record KnownFindings(Map<String, String> knobs) {
    /** The prefix of the knob that names a known finding. */
    public static final String KNOB = "known-finding.";

    /** The values of that knob for a finding that the team has accepted, and for one that this run must not treat as known. */
    public static final String ACCEPTED = "accepted";

    public static final String REJECTED = "false";

    /** Keeps only the knobs that name findings, so the caller can pass all knobs of a plan. */
    public KnownFindings {
        knobs = ImmutableMap.copyOf(Maps.filterKeys(knobs, knob -> knob.startsWith(KNOB)));
    }

    /** Returns the knobs of the findings that a run must not treat as known. */
    public Set<String> rejected() {
        return Maps.filterValues(knobs, REJECTED::equals).keySet();
    }

    boolean contains(String knob) {
        return !knobs.getOrDefault(knob, REJECTED).equals(REJECTED);
    }

    boolean accepts(PassedFinding finding) {
        return finding.knob() != null && accepts(finding.knob());
    }

    private boolean accepts(String knob) {
        return ACCEPTED.equals(knobs.get(knob));
    }

    /** Returns whether an earlier run of the batch has had a finding, so that the test fails regardless of this run. */
    boolean failTest() {
        return knobs.keySet().stream().anyMatch(knob -> contains(knob) && !accepts(knob));
    }

    /**
     * The knobs that make a finding known. Saved plans have them, so their names must not change.
     *
     * @param exact names the finding with its own evidence
     * @param ofPlace names any finding of the same check and line
     */
    record Knobs(String exact, String ofPlace, boolean hasPlace) {
        static Knobs of(String name, Throwable where, List<StackTraceElement> stack) {
            String line = Frames.firstOutsideJdk(stack)
                    .map(frame -> frame.getClassName() + ":" + frame.getLineNumber())
                    .orElse("");
            StringBuilder evidence = new StringBuilder(" with evidence ");

            for (Throwable each : withGrouped(where)) {

                evidence.append(Evidence.identify(each, Wording.of(each))).append(linesOf(each));
            }
            return new Knobs(knobFor(name + line + evidence), knobFor(name + line), !line.isEmpty());
        }

        /** Returns a failure, followed by the failures that JUnit has grouped in it. */
        private static List<Throwable> withGrouped(Throwable failure) {
            return Stream.concat(
                            Stream.of(failure),
                            Stream.of(failure.getSuppressed()).filter(AssertionError.class::isInstance))
                    .toList();
        }

        /** A knob needs to be valid for only one version of the code, so it can use line numbers. */
        private static List<Integer> linesOf(Throwable failure) {
            return Stream.of(failure.getStackTrace())
                    .filter(Frames::isOfUser)
                    .limit(failure instanceof Alarm ? 1 : 2)
                    .map(StackTraceElement::getLineNumber)
                    .toList();
        }

        private static String knobFor(String finding) {
            return KNOB + HexFormat.of().toHexDigits(finding.hashCode());
        }

        Optional<String> firstIn(KnownFindings known) {
            return Stream.of(exact, ofPlace).filter(known::contains).findFirst();
        }

        boolean isRejectedIn(KnownFindings known) {
            return known.rejected().contains(exact);
        }

        /** Without a place, the knob for any evidence would cover unrelated findings. */
        String toAdd(boolean withAnyEvidence) {
            return withAnyEvidence && hasPlace ? ofPlace : exact;
        }
    }
}
