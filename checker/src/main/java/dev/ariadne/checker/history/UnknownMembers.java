package dev.ariadne.checker.history;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import dev.ariadne.checker.history.RecordedResponse.Member;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Uses the whole file to interpret the members whose meaning a single record does not reveal.
 *
 * <p>A read that returned a written value has evidently succeeded, so its members show which values are harmless. An
 * unknown member causes a warning if it reads like a failure, if it is a success word in other records, or if it is a
 * flag that varies. It causes an error only if it evidently is the result of a read or of a compare-and-set.
 */
final class UnknownMembers {
    /** The names that describe the circumstances of a request. A name that is missing here causes at most a warning. */
    private static final Pattern CIRCUMSTANCE = Pattern.compile(
            "(is|was|from)?(node|host|server|leader|follower|role|trace|span|retry|retried|cached?|stale|created)"
                    + "(name|hit|read)?|(user|table|bucket|topic|test|scenario|workload|phase|nemesis|mode|health)(name)?"
                    + "|existed|(has)?prev.*|(?!.*valid).*id");

    /** The names of members that are false or 0 after a false comparison. */
    private static final Pattern SWAP_NAME = Pattern.compile(
            "(is|was|did|cas|n|num)?(match(ed)?|swap|modified|updated|changed|replaced|written|won|rows|affected)"
                    + "(count|rows|affected)?|rowcount|casok");

    private static final Pattern CONFLICT = Pattern.compile("(?i)(is|has|cas)?(conflict|mismatch)");

    private static final Pattern ROLE = Pattern.compile("(?i)(state)?(leader|follower)");

    private static final Set<OutcomeSignal> POSITIVE =
            EnumSet.of(OutcomeSignal.SUCCESS, OutcomeSignal.NO_ERROR, OutcomeSignal.FOUND);

    /** A pair of a member's name and value. */
    private record Entry(String name, @Nullable Object value) {
        Entry(Member member) {
            this(member.name(), member.value());
        }
    }

    private record Flag(String function, Entry entry) {}

    private final Multiset<String> functions = HashMultiset.create();
    private final Multiset<Flag> flags = HashMultiset.create();

    private final Set<String> namesWithSuccessWord = new HashSet<>();
    private final Set<String> namesWithRole = new HashSet<>();
    private final Set<Entry> inUpdates = new HashSet<>();
    private final Set<Entry> inSuccessfulReads = new HashSet<>();
    private final Set<Entry> inAllRecords = new HashSet<>();
    private boolean hasSuccessfulRead;
    private boolean statesOutcomes;
    private boolean statesMismatches;

    private UnknownMembers() {}

    /** Marks the unknown members that could state an outcome or a result. */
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
     * The result also has the codes that are not statuses. A standard member is never harmless.
     */
    static SetMultimap<String, Member> findHarmless(List<RecordedResponse> responses) {
        Set<Member> ofSuccessfulReads = new HashSet<>();
        Set<String> namesWithSuccess = new HashSet<>();
        Set<String> namesWithOtherData = new HashSet<>();
        SetMultimap<String, Member> byFunction = HashMultimap.create();
        for (RecordedResponse response : responses) {
            response.statedMembers().forEach((member, signal) -> {
                byFunction.put(response.function(), member);
                if (POSITIVE.contains(signal)) {
                    namesWithSuccess.add(member.name());
                } else if (!member.isStandard() && !member.isPlainOutput() && response.returnsWrittenValue()) {
                    ofSuccessfulReads.add(member);
                    namesWithOtherData.add(member.name());
                } else if (signal == OutcomeSignal.UNCLEAR) {
                    namesWithOtherData.add(member.name());
                }
            });
        }
        SetMultimap<String, Member> harmless = HashMultimap.create();
        byFunction.forEach((function, member) -> {
            boolean isCas = function.equals("cas");
            // A false flag is a result if the function also sets it, and may be the result of any compare-and-set.
            boolean isResult = Boolean.FALSE.equals(member.value())
                    && !OperationRecords.READS.contains(function)
                    && (byFunction.containsEntry(function, new Member(member.field(), true, member.nested()))
                            || (isCas && member.nested()));
            boolean isOtherNumber = member.value() instanceof Number
                    && OutcomeSignal.isCode(member.name())
                    && !OutcomeSignal.isEmpty(member.value())
                    && (namesWithOtherData.contains(member.name())
                            || !(isCas || namesWithSuccess.contains(member.name())));
            if (isOtherNumber || (ofSuccessfulReads.contains(member) && !isResult)) {
                harmless.put(function, member);
            }
        });
        return harmless;
    }

    /** Returns whether an unknown member of a compare-and-set says that the comparison was false. */
    static boolean statesMismatch(Member member) {
        Object flag = OutcomeSignal.asFlag(member.value());
        return (Boolean.FALSE.equals(flag) && SWAP_NAME.matcher(member.name()).matches())
                || (Boolean.TRUE.equals(flag) && isConflict(member.name()));
    }

    static boolean isConflict(@Nullable Object word) {
        return CONFLICT.matcher(String.valueOf(RawEvent.name(word))).matches();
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
            }
        }
        if (!response.isCas() && !OperationRecords.READS.contains(response.function())) {
            inUpdates.addAll(entries);
            response.outputs().forEach(output -> inUpdates.add(new Entry(output)));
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
        if (response.lacksComparisonResult() ? isComparison(response, member) : isValue(response, member)) {
            response.markAsResult(member);
        }
        if (isStatus) {
            response.signal(OutcomeSignal.ofStatus(member.value()), member);
        } else if (couldBeOutcome(response, member) || couldBeComparison(response, member)) {
            response.ignore(member);
        }
    }

    private boolean couldBeOutcome(RecordedResponse response, Member member) {
        Entry entry = new Entry(member);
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

    private boolean couldBeComparison(RecordedResponse response, Member member) {
        boolean isCandidate = member.value() instanceof Boolean || response.isOutput(member);
        return response.lacksComparisonResult() && isCandidate && !statesMismatches;
    }

    /** A status may describe only the request of a compare-and-set, while another member holds the result of the comparison. */
    private boolean isComparison(RecordedResponse response, Member member) {
        Object value = member.value();
        boolean isShared = inUpdates.contains(new Entry(member));
        if (response.isOutput(member)) {
            boolean isNegative = Boolean.FALSE.equals(OutcomeSignal.asFlag(value)) || isConflict(value);
            return member.name().equals("swapped") || (isNegative && !isShared && member.isPlainOutput());
        }
        // Go writes a false flag for all functions that share a struct, so only a flag that is set shows another use.
        boolean hasOtherUse = inUpdates.contains(new Entry(member.name(), true)) || (isShared && statesMismatches);
        return statesMismatch(member) && !hasOtherUse && !(isShared && !OutcomeSignal.isEmpty(value));
    }

    /** A read would count as a read of nil if its value had an unknown name. */
    private boolean isValue(RecordedResponse response, Member member) {
        return !hasSuccessfulRead && response.couldHoldValue(member) && !inUpdates.contains(new Entry(member));
    }
}
