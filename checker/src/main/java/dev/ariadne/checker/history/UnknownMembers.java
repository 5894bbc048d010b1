package dev.ariadne.checker.history;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import dev.ariadne.checker.history.RecordedResponse.Member;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the members that the reader does not understand, and that could state an outcome.
 *
 * <p>No list of names can cover all recorders, so the values of a member in the whole file decide. A member could state
 * an outcome if it reads like a failure, if it is a success word in other records, or if it is a flag that varies. A
 * read that returned a written value has evidently succeeded, so its members show which values are harmless.
 */
final class UnknownMembers {
    /** The names that describe the circumstances of a request. A name that is missing here causes at most an error. */
    private static final Pattern CIRCUMSTANCE = Pattern.compile(
            "(is|was|from)?(node|host|server|leader|follower|role|trace|span|retry|retried|cached?|stale|created)"
                    + "(name|hit|read)?|existed|(has)?prev.*|(?!.*valid).*id");

    private static final Pattern ROLE = Pattern.compile("(?i)(state)?(leader|follower)");

    /** A member with this many different texts holds identifiers, which may contain a failure word by chance. */
    private static final int IDENTIFIERS_MIN = 30;

    /** A pair of a member's name and value. */
    private record Entry(String name, @Nullable Object value) {
        Entry(Member member) {
            this(member.name(), member.value());
        }
    }

    private record Flag(String function, Entry entry) {}

    private final Multiset<String> functions = HashMultiset.create();
    private final Multiset<Flag> flags = HashMultiset.create();

    /** The first different texts without spaces that each member has. */
    private final SetMultimap<String, String> tokens = HashMultimap.create();

    private final Set<String> namesWithSuccessWord = new HashSet<>();
    private final Set<String> namesWithRole = new HashSet<>();
    private final Set<String> namesOutsideCas = new HashSet<>();
    private final Set<Entry> inSuccessfulReads = new HashSet<>();
    private final Set<Entry> inAllRecords = new HashSet<>();
    private boolean hasSuccessfulRead;
    private boolean statesOutcomes;
    private boolean statesMismatches;

    private UnknownMembers() {}

    /** Marks the members that could state an outcome, so that their records are rejected unless they are otherwise clear. */
    static void mark(List<RecordedResponse> responses) {
        UnknownMembers file = new UnknownMembers();
        responses.forEach(file::collect);
        for (RecordedResponse response : responses) {
            response.unknownMembers().forEach(member -> file.mark(response, member));
        }
    }

    static boolean isCircumstance(String name) {
        return CIRCUMSTANCE.matcher(name).matches();
    }

    private void collect(RecordedResponse response) {
        List<Entry> entries = response.unknownMembers().stream().map(Entry::new).toList();
        if (functions.isEmpty()) {
            inAllRecords.addAll(entries);
        }
        inAllRecords.retainAll(entries);
        functions.add(response.function());
        statesOutcomes |= response.statesOutcome();
        statesMismatches |= response.statesMismatch();
        if (response.returnsWrittenValue()) {
            hasSuccessfulRead = true;
            inSuccessfulReads.addAll(entries);
        }
        response.successWord().ifPresent(member -> namesWithSuccessWord.add(member.name()));
        for (Entry entry : entries) {
            String word = RawEvent.name(entry.value);
            if (entry.value instanceof Boolean) {
                flags.add(new Flag(response.function(), entry));
            } else if (OutcomeSignal.isSuccessWord(word)) {
                namesWithSuccessWord.add(entry.name);
            } else if (word != null && ROLE.matcher(word).matches()) {
                namesWithRole.add(entry.name);
            } else if (word != null && !word.contains(" ") && !holdsIdentifiers(entry.name)) {
                tokens.put(entry.name, word);
            }
            if (!response.isCas()) {
                namesOutsideCas.add(entry.name);
            }
        }
    }

    private void mark(RecordedResponse response, Member member) {
        String name = member.name();
        if (namesWithRole.contains(name) || isCircumstance(name)) {
            return;
        }
        if (response.lacksComparisonResult() ? couldBeComparison(response, member) : couldBeValue(response, member)) {
            response.markAsPossibleResult(member);
        }
        boolean isStatus = name.equals("state") && namesWithSuccessWord.contains(name);
        if (isStatus && OutcomeSignal.ofStatus(member.value()) != OutcomeSignal.UNCLEAR) {
            response.signal(OutcomeSignal.ofStatus(member.value()), member);
        } else if (couldBeOutcome(response, member)) {
            response.signal(OutcomeSignal.UNCLEAR, member);
        }
    }

    private boolean holdsIdentifiers(String name) {
        return tokens.get(name).size() >= IDENTIFIERS_MIN;
    }

    private boolean couldBeOutcome(RecordedResponse response, Member member) {
        Entry entry = new Entry(member);
        if (entry.value instanceof String text && !text.contains(" ") && holdsIdentifiers(entry.name)) {
            return false;
        }
        if (OutcomeSignal.resemblesFailure(entry.name, entry.value)) {
            return !(hasSuccessfulRead && inAllRecords.contains(entry));
        }
        if (inSuccessfulReads.contains(entry)) {
            return false;
        }
        if (entry.value instanceof Boolean flag) {
            boolean varies = flags.count(new Flag(response.function(), entry)) < functions.count(response.function());
            return member.nested() ? varies || !flag : varies && !statesOutcomes;
        }
        return namesWithSuccessWord.contains(entry.name)
                && !OutcomeSignal.isEmpty(entry.value)
                && !OutcomeSignal.isSuccessWord(entry.value);
    }

    /** A status may describe only the request of a compare-and-set, while another member holds the result of the comparison. */
    private boolean couldBeComparison(RecordedResponse response, Member member) {
        Object value = member.value();
        boolean isShared = !member.nested() && namesOutsideCas.contains(member.name());
        if (value instanceof Boolean) {
            return !isShared || !statesMismatches;
        }
        if (value instanceof Number number && number.doubleValue() == 0) {
            return !isShared || response.isOutput(member);
        }
        OutcomeSignal signal = OutcomeSignal.isNumeric(value) ? OutcomeSignal.NONE : OutcomeSignal.ofStatus(value);
        return signal == OutcomeSignal.MISMATCH
                || signal == OutcomeSignal.NOT_OK
                || (response.isOutput(member) && !statesMismatches);
    }

    /** A read would count as a read of nil if its value had an unknown name. */
    private boolean couldBeValue(RecordedResponse response, Member member) {
        return !hasSuccessfulRead && response.couldHoldValue(member);
    }
}
