package dev.ariadne.sim.engine.run;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import dev.ariadne.sim.agent.bytecode.MethodLines;
import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.check.Wording;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a finding across seeds, jobs and edits, by two hashes of its {@link Facts}. Users keep these IDs in their repositories, so a change of
 * the facts needs a migration of their entries.
 */
public final class FindingId implements Serializable {
    private static final long serialVersionUID = 1;

    public static final Pattern FORMAT = Pattern.compile("[0-9a-f]{6}-(?:[0-9a-f]{4}|\\*)");

    /** An alarm without a stack is located by this many words of its message. */
    private static final int OPENING_WORDS = 5;

    /** A method with at most this many lines makes an assertion on behalf of its callers, which may each show another bug. */
    private static final int HELPER_LINES_MAX = 6;

    private final String place;
    private final String evidence;

    /** The facts may contain secrets, so they never leave this JVM with the ID. */
    private final transient @Nullable Facts facts;

    private FindingId(String place, String evidence, @Nullable Facts facts) {
        this.place = place;
        this.evidence = evidence;
        this.facts = facts;
    }

    /** The first sentence of this assertion names the anomaly, such as a stale read. The wording of its explanation differs between the runs of one bug. */
    private static boolean isOfLinearizability(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .limit(1)
                .anyMatch(frame -> frame.getClassName().equals("dev.ariadne.checker.report.Linearizability"));
    }

    /** Returns the ID of a finding that belongs to no statement of a test. The subject takes the place of that statement. */
    public static FindingId of(String subject, String evidence) {
        return new FindingId(hash(subject, 6), hash(evidence, 4), new Facts(subject, "", evidence, List.of(), ""));
    }

    public static FindingId of(SeedFailure failure) {
        if (failure.where() instanceof Alarm
                && Wording.rootOf(failure.where()) instanceof AssertionError swallowed
                && !(swallowed instanceof Alarm)) {
            // An assertion is the same finding whether it has ended a thread, or has made a generic check fail.
            return of(new SeedFailure(failure.seed(), "", new Violation(FailureType.UNCAUGHT.label, 0, ""), swallowed));
        }
        List<StackTraceElement> frames = FailureKind.location(failure);
        boolean isInHelper = frames.size() > 1 && linesOf(frames.get(0)).size() <= HELPER_LINES_MAX;
        FailureKind kind = FailureKind.of(failure);
        String wording = FailureKind.wording(failure).replaceAll("s\\b", ""); // a plural depends on a value
        String place = failure.where() instanceof FailureKind.NoStack
                ? kind.place()
                : frames.stream()
                        .limit(isInHelper ? 2 : 1)
                        .map(FindingId::statementAt)
                        .collect(Collectors.joining(" from "));
        if (place.isEmpty() && failure.where() instanceof Alarm) {
            place = Splitter.on(' ').splitToStream(wording).limit(OPENING_WORDS).collect(Collectors.joining(" "));
        }
        Throwable thrown = FailureKind.firstOfGroup(failure.where());
        String evidence = isOfLinearizability(thrown)
                ? Wording.ofFirstSentence(String.valueOf(thrown.getMessage()))
                : Evidence.identify(thrown, wording);
        Facts facts = new Facts(kind.title(), place, evidence, originsOf(thrown), messageOf(failure));
        return new FindingId(hash(kind.title() + " " + place, 6), hash(facts.wholeEvidence(), 4), facts);
    }

    private static List<String> originsOf(Throwable thrown) {
        return thrown instanceof Alarm alarm
                ? alarm.origins().stream()
                        .map(lines -> lines.stream().map(FindingId::statementAt).collect(Collectors.joining(" from ")))
                        .distinct()
                        .sorted()
                        .toList()
                : List.of();
    }

    private static String messageOf(SeedFailure failure) {
        Throwable root = Wording.rootOf(FailureKind.firstOfGroup(failure.where()));
        return failure.violation().detail() + "\n" + failure.where().getMessage() + "\n" + root.getMessage();
    }

    /** Returns nothing for a plan that names no finding, such as one that was written by hand. */
    public static Optional<FindingId> of(Plan plan) {
        return parse(plan.knob(Knob.SAVED_FINDING));
    }

    public static Optional<FindingId> parse(String text) {
        return FORMAT.matcher(text).matches()
                ? Optional.of(new FindingId(text.substring(0, 6), text.substring(7), null))
                : Optional.empty();
    }

    /** Describes a line by its method, by its calls and constants, and by the number of equal lines before it. */
    public static String statementAt(StackTraceElement frame) {
        String method = MethodLines.withoutNumbers(frame.getMethodName());
        List<MethodLines.Line> lines = linesOf(frame).stream()
                .filter(line -> line.number() <= frame.getLineNumber())
                .sorted(Comparator.comparingInt(MethodLines.Line::number)
                        .thenComparingInt(MethodLines.Line::fingerprint))
                .toList();
        List<Integer> fingerprints = Lists.transform(lines, MethodLines.Line::fingerprint);
        Integer own = Iterables.getLast(fingerprints, 0);
        return MethodLines.withoutNumbers(frame.getClassName()) + "." + method + " " + own + " "
                + Collections.frequency(fingerprints, own);
    }

    private static List<MethodLines.Line> linesOf(StackTraceElement frame) {
        String method = MethodLines.withoutNumbers(frame.getMethodName());
        return methodsOf(frame.getClassName()).stream()
                .filter(each -> MethodLines.withoutNumbers(each.method()).equals(method))
                .flatMap(each -> each.lines().stream())
                .toList();
    }

    /** Returns no methods for a class that is not on the test's class path. */
    private static List<MethodLines> methodsOf(String className) {
        ClassLoader loader = Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), ClassLoader.getSystemClassLoader());
        try (InputStream file = loader.getResourceAsStream(className.replace('.', '/') + ".class")) {
            return file == null ? List.of() : MethodLines.of(file.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String hash(String text, int digits) {
        return Hashing.farmHashFingerprint64()
                .hashUnencodedChars(text)
                .toString()
                .substring(0, digits);
    }

    /** Returns the hash of the failed check and of its statement, which does not depend on the statement's line number. */
    public String place() {
        return place;
    }

    /** Returns the hash of the {@link Evidence}, or an asterisk for any evidence. */
    public String evidence() {
        return evidence;
    }

    /** Returns nothing unless this JVM has computed the ID. */
    public Optional<Facts> facts() {
        return Optional.ofNullable(facts);
    }

    /** Returns whether the facts name the code that has opened a leaked resource. */
    public boolean hasOrigins() {
        return facts != null && !facts.origins().isEmpty();
    }

    public FindingId withAnyEvidence() {
        return new FindingId(place, "*", null);
    }

    public boolean isWildcard() {
        return equals(withAnyEvidence());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FindingId id && place.equals(id.place) && evidence.equals(id.evidence);
    }

    @Override
    public int hashCode() {
        return Objects.hash(place, evidence);
    }

    @Override
    public String toString() {
        return place + "-" + evidence;
    }
}
