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
 * read that returned a written value has evidently succeeded, so its members show which values are harmless. Most flags
 * describe the circumstances of a request, so a flag whose name does not suggest an outcome only causes a warning.
 */
final class UnknownMembers {
    /** The names that describe the circumstances of a request. A name that is missing here causes at most an error. */
    private static final Pattern CIRCUMSTANCE = Pattern.compile(
            "(is|was|from)?(node|host|server|leader|follower|role|trace|span|retry|retried|cached?|stale|created)"
                    + "(name|hit|read)?|(user|table|bucket|topic|test|scenario|workload|phase|nemesis|mode|health)(name)?"
                    + "|existed|(has)?prev.*|(?!.*valid).*id");

    /** The words that suggest an outcome in the name of a flag. A word that is missing here causes only a warning. */
    private static final Pattern OUTCOME_WORD = Pattern.compile(
            "(?i)ok|good|passed|n?ack(ed)?|(un|in)?(valid|known|certain"
                    + "|definite|confirmed|committed|applied|accepted|delivered|matched)|persisted|durable|stored|saved|written"
                    + "|executed|effect|received|replied|responded|answered|dropped|denied|expired|doubt|conflict|(mis)?match");

    private static final Pattern WORD_BOUNDARY = Pattern.compile("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])");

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
    private final Set<String> flagsSetInCas = new HashSet<>();
    private final Set<String> flagsSetOutsideCas = new HashSet<>();

    /** The names that have a number other than 0 and 1, and are therefore not flags. */
    private final Set<String> quantities = new HashSet<>();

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

    /**
     * Returns, for each function, the members that look like a failure or an unclear outcome, although a successful read
     * has them too. Examples are {@code "status": 0}, and {@code "committed": false} in a function that never sets it.
     */
    static SetMultimap<String, Member> findHarmless(List<RecordedResponse> responses) {
        Set<Member> ofSuccessfulReads = new HashSet<>();
        Multiset<Member> unclear = HashMultiset.create();
        SetMultimap<String, Member> effects = HashMultimap.create();
        for (RecordedResponse response : responses) {
            unclear.addAll(response.unclearMembers());
            effects.putAll(response.function(), response.effectFlags());
            boolean hasCandidate = !response.unclearMembers().isEmpty()
                    || !response.effectFlags().isEmpty();
            if (hasCandidate && response.returnsWrittenValue()) {
                ofSuccessfulReads.addAll(response.unclearMembers());
                ofSuccessfulReads.addAll(response.effectFlags());
            }
        }
        SetMultimap<String, Member> harmless = HashMultimap.create();
        for (RecordedResponse response : responses) {
            for (Member member : response.unclearMembers()) {
                boolean isZero = member.value() instanceof Number && OutcomeSignal.isEmpty(member.value());
                boolean isConstant = unclear.count(member) == responses.size() && !(member.value() instanceof String);
                if ((isZero || isConstant) && ofSuccessfulReads.contains(member)) {
                    harmless.put(response.function(), member);
                }
            }
            for (Member flag : response.effectFlags()) {
                boolean isNeverSet =
                        !effects.containsEntry(response.function(), new Member(flag.field(), true, flag.nested()));
                if (isNeverSet && !response.isCas() && ofSuccessfulReads.contains(flag)) {
                    harmless.put(response.function(), flag);
                }
            }
        }
        return harmless;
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
            if (entry.value instanceof Boolean isSet) {
                flags.add(new Flag(response.function(), entry));
                if (isSet) {
                    (response.isCas() ? flagsSetInCas : flagsSetOutsideCas).add(entry.name);
                }
            } else if (entry.value instanceof Number number && number.doubleValue() != 0 && number.doubleValue() != 1) {
                quantities.add(entry.name);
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
        boolean isStatus = (name.equals("state") || name.equals("phase"))
                && namesWithSuccessWord.contains(name)
                && OutcomeSignal.ofStatus(member.value()) != OutcomeSignal.UNCLEAR;
        if (namesWithRole.contains(name) || (isCircumstance(name) && !isStatus)) {
            return;
        }
        if (response.lacksComparisonResult() ? couldBeComparison(response, member) : couldBeValue(response, member)) {
            // A flag that no record sets shows nothing, unless only the records of a compare-and-set have it.
            boolean isNeverSet = isShared(member) && !flagsSetInCas.contains(name);
            if (response.isCas() && isNeverSet && isPlainFlag(member)) {
                response.markAsIgnoredFlag(member);
            } else {
                response.markAsPossibleResult(member);
            }
        }
        if (isStatus) {
            response.signal(OutcomeSignal.ofStatus(member.value()), member);
        } else if (couldBeOutcome(response, member)) {
            if (isPlainFlag(member) && !OutcomeSignal.resemblesFailure(name, member.value())) {
                response.markAsIgnoredFlag(member);
            } else {
                response.signal(OutcomeSignal.UNCLEAR, member);
            }
        }
    }

    /** Returns whether a member is a flag whose name does not suggest an outcome, such as {@code forwarded}. */
    private static boolean isPlainFlag(Member member) {
        return member.value() instanceof Boolean
                && WORD_BOUNDARY.splitAsStream(member.field()).noneMatch(OUTCOME_WORD.asMatchPredicate());
    }

    /** Returns whether the member of a compare-and-set also describes the requests of other functions. */
    private boolean isShared(Member member) {
        return !member.nested() && namesOutsideCas.contains(member.name());
    }

    private boolean holdsIdentifiers(String name) {
        return tokens.get(name).size() >= IDENTIFIERS_MIN;
    }

    private boolean couldBeOutcome(RecordedResponse response, Member member) {
        Entry entry = new Entry(member);
        if (entry.value instanceof String text && !text.contains(" ") && holdsIdentifiers(entry.name)) {
            return false;
        }
        if (Long.valueOf(1).equals(entry.value)
                && (quantities.contains(entry.name) || inSuccessfulReads.contains(entry))) {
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
        boolean isShared = isShared(member);
        if (value instanceof Boolean) { // a flag that other functions set too may only be the success of a request
            boolean isCircumstance = flagsSetOutsideCas.contains(member.name())
                    && (isPlainFlag(member) || inAllRecords.contains(new Entry(member)));
            return !isShared || !(statesMismatches || isCircumstance);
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
