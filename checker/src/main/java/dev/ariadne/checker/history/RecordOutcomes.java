package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.EdnException;
import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.history.RecordMembers.Role;
import dev.ariadne.checker.history.RecordMembers.Unknown;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the outcomes that the records of one file state. After a record without a known outcome, the reader continues to
 * the end of the file, so that its error can list all values of the members in question.
 */
final class RecordOutcomes {
    /** The most values of one member, and the most members, that an error lists. */
    private static final int VALUES_MAX = 12;

    private static final int MEMBERS_MAX = 4;

    /** The distinct values of a member, each with its meaning so far. */
    private static final class Seen {
        final Map<String, Meaning> meanings = new LinkedHashMap<>();
        boolean hasMore;
        int records;
    }

    /** The first record without a known outcome, with the members that may state it. */
    private record Unclear(long position, String cause, List<String> members, boolean mayHaveNone) {}

    private final EventSource source;
    private final @Nullable OutcomeOption option;
    private final Map<String, Seen> seen = new HashMap<>();

    private @Nullable Unclear unclear;
    private int records;

    /** The position of the first record that has returned without any member for its outcome, or -1. */
    private long firstBare = -1;

    private @Nullable String statusName;

    /** The first read that has returned an error. */
    private @Nullable Unclear errorOfRead;

    RecordOutcomes(EventSource source, ReadOptions options) {
        this.source = source;
        this.option = options.outcome;
    }

    /** Returns the meaning that the option gives to a value of its member. */
    Meaning stated(OutcomeOption stated, @Nullable Object value, long position) {
        records++;
        String text = RawEvent.text(value);
        return known(stated.member(), value, stated.meaning(text), position);
    }

    /** Returns the outcome that a record states, or null if it states none. Removes the member of an option. */
    @Nullable
    Meaning stated(RawEvent record, RecordMembers members, String function, boolean hasReturn) {
        if (option != null) {
            // As without the option, an empty error does not turn a status of failure into a success.
            boolean defersToStatus =
                    members.role(option.lastName()) == Role.ERROR && RecordMembers.isEmpty(members.get(Role.ERROR));
            Meaning status = defersToStatus
                    ? Meaning.ofStatus(RawEvent.text(members.get(Role.STATUS)), function.equals("cas"))
                    : null;
            if (status != null) {
                members.remove(Role.STATUS);
            }
            Meaning listed = byOption(option, record, members, hasReturn);
            return listed == Meaning.OK && status != null ? status : listed;
        }
        Object error = members.get(Role.ERROR);
        records++;
        Meaning meaning = byStatus(members, function, hasReturn, record.position);
        if (RecordMembers.isEmpty(error)) {
            if (members.has(Role.ERROR)) {
                note(members.path(Role.ERROR), error, Meaning.OK);
            }
            return meaning;
        }
        String name = members.path(Role.ERROR);
        if (meaning == Meaning.OK) {
            String cause = describe(members.path(Role.STATUS), members.get(Role.STATUS)) + " contradicts "
                    + describe(name, error) + "; remove the member that is wrong, or name the right one with --outcome";
            throw source.error(record.position, cause);
        }
        meaning = meaning == null ? Meaning.UNKNOWN : meaning;
        note(name, error, meaning);
        if (errorOfRead == null && hasReturn && Meaning.isRead(function)) {
            String cause = "the read has " + describe(name, error)
                    + ", and no other read shows how the program reports a missing key";
            errorOfRead = new Unclear(record.position, cause, List.of(name), false);
        }
        return meaning;
    }

    /** Returns the meaning of a record's status, or null if the record has none. */
    private @Nullable Meaning byStatus(RecordMembers members, String function, boolean hasReturn, long position) {
        Object status = members.get(Role.STATUS);
        if (RecordMembers.isEmpty(status)) {
            boolean isNeeded = members.has(Role.STATUS) && hasReturn && RecordMembers.isEmpty(members.get(Role.ERROR));
            return isNeeded ? known(members.path(Role.STATUS), status, null, position) : null;
        }
        statusName = members.path(Role.STATUS);
        return known(statusName, status, Meaning.ofStatus(RawEvent.text(status), function.equals("cas")), position);
    }

    private @Nullable Meaning byOption(
            OutcomeOption stated, RawEvent record, RecordMembers members, boolean hasReturn) {
        Object value = stated.valueIn(record);
        boolean isListed = stated.meanings().containsKey(RawEvent.text(value));
        for (Role role : List.of(Role.STATUS, Role.ERROR, Role.FOUND, Role.OUTPUT)) {
            boolean isMember = members.has(role) && stated.member().equalsIgnoreCase(members.path(role));
            if (isMember && (isListed || role != Role.OUTPUT)) { // any other output is also the result
                members.remove(role);
            } else if (role == Role.STATUS || role == Role.ERROR) {
                members.discard(role);
            }
        }
        members.unknown.removeIf(member -> stated.uses(member.name()));
        if (!hasReturn) { // only a failure needs no return time
            return stated.meanings().get(RawEvent.text(value)) == Meaning.FAIL ? Meaning.FAIL : null;
        }
        return stated(stated, value, record.position);
    }

    /** Notes a value of the member that states the outcome. Its meaning is null if it is not defined. */
    private Meaning known(String member, @Nullable Object value, @Nullable Meaning meaning, long position) {
        note(member, value, meaning == null ? Meaning.UNKNOWN : meaning);
        if (meaning == null && unclear == null) {
            String cause = "the meaning of " + describe(member, value) + " is not known";
            unclear = new Unclear(position, cause, List.of(member), false);
        }
        return meaning == null ? Meaning.UNKNOWN : meaning;
    }

    /** Returns the outcome of a record that has returned, and has neither a status nor a non-empty error. */
    Meaning implied(RecordMembers members, long position) {
        if (members.has(Role.ERROR)) {
            return Meaning.OK;
        }
        firstBare = firstBare < 0 ? position : firstBare;
        if (!members.unknown.isEmpty() && unclear == null) {
            List<String> names = members.unknown.stream().map(Unknown::name).toList();
            String cause = "the record states no outcome, but has "
                    + String.join(", ", names.stream().map(source::field).toList());
            unclear = new Unclear(position, cause, names, true);
        }
        return Meaning.OK;
    }

    /** Notes a member that may turn out to state the outcome. */
    void note(Unknown member) {
        if (member.value() instanceof Map<?, ?> parts) {
            parts.forEach((name, part) -> note(new Unknown(member.name() + "." + RawEvent.text(name), part)));
        } else {
            note(member.name(), member.value(), Meaning.UNKNOWN);
        }
    }

    private void note(String member, @Nullable Object value, Meaning meaning) {
        Seen values = seen.computeIfAbsent(member, any -> new Seen());
        values.records++;
        if (!values.hasMore) {
            values.meanings.merge(RawEvent.text(value), meaning, (one, other) -> one == other ? one : Meaning.UNKNOWN);
            values.hasMore = values.meanings.size() > VALUES_MAX;
        }
    }

    /** Rejects the file if one of its records had no known outcome. */
    void finish() {
        if (unclear != null) {
            throw error(unclear);
        }
        if (firstBare >= 0 && statusName != null) {
            String cause = "the record has no " + source.field(statusName) + ", although other records have one";
            throw error(new Unclear(firstBare, cause, List.of(statusName), false));
        }
    }

    /** Rejects a file in which a read has returned an error, because that error may hide lost data. */
    void rejectErrorOfRead() {
        if (errorOfRead != null) {
            String name = errorOfRead.members.get(0);
            if (seen.getOrDefault(name, new Seen()).records < records) {
                note(name, null, Meaning.OK);
            }
            throw error(errorOfRead);
        }
    }

    private EdnException error(Unclear record) {
        List<String> members = new ArrayList<>(seen.keySet());
        members.removeIf(name -> !name.equalsIgnoreCase("error")
                && !name.equals(statusName)
                && record.members.stream().noneMatch(member -> name.equals(member) || name.startsWith(member + ".")));
        members.sort(Comparator.comparing((String name) -> suggestion(name).others() != null)
                .thenComparing(Comparator.naturalOrder()));
        List<String> options = (record.mayHaveNone ? members : record.members)
                .stream()
                        .limit(MEMBERS_MAX)
                        .map(name -> suggestion(name).argument())
                        .toList();
        String remedy = options.isEmpty()
                ? ""
                : "; use " + String.join(" or ", options)
                        + ", and move the values for a success to ok, for no effect to fail, for a missing key to"
                        + " missing, and for a false comparison to mismatch";
        String none = record.mayHaveNone ? "; if every operation that returned has succeeded, use --outcome none" : "";
        return source.error(record.position, record.cause + remedy + none);
    }

    /** Returns an option that keeps the known meanings, and makes all other values indeterminate. */
    private OutcomeOption suggestion(String member) {
        Seen values = seen.getOrDefault(member, new Seen());
        Map<String, Meaning> meanings = new LinkedHashMap<>(option == null ? Map.of() : option.meanings());
        values.meanings.forEach(meanings::putIfAbsent);
        if (values.records < records) {
            meanings.putIfAbsent("null", Meaning.UNKNOWN);
        }
        return new OutcomeOption(member, meanings, values.hasMore ? Meaning.UNKNOWN : null);
    }

    String describe(String member, @Nullable Object value) {
        return source.field(member) + " = " + (value == null ? "null" : EdnWriter.excerpt(value));
    }
}
