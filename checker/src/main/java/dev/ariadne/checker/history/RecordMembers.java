package dev.ariadne.checker.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The members of one record, sorted by their roles. One instance is reused for all records of a file. */
@SuppressWarnings("EnumOrdinal") // the arrays have one slot for each role
final class RecordMembers {
    /** The purpose of a member. If a record has several names of a role, the earliest name counts. */
    enum Role {
        CLIENT("process", "client", "clientid", "worker", "workerid", "thread"),
        FUNCTION("f", "op", "function", "operation", "method", "command", "type"),
        KEY("key", "k"),
        INPUT("input", "arg", "args", "argument"),
        /** The argument of an update, or the result of a read. */
        VALUE("value", "val", "v"),
        OUTPUT("swapped", "output", "result", "response"),
        FOUND("found", "exists"),
        CALL("call", "start", "begin", "invoke", "invoked", "invocation"),
        RETURN("return", "end", "finish", "complete", "completed", "stop"),
        STATUS("status"),
        ERROR("error"),
        /** The member that porcupine reserves for data without an influence on the verdict. */
        METADATA("metadata"),
        NONE;

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
        private final List<String> names;

        Role(String... names) {
            this.names = List.of(names);
        }
    }

    /** A name as the file spells it. A lower rank has priority within the role. */
    private record Name(String field, Role role, int rank) {}

    /** A member that has no use in its record. The name of a nested member is its path. */
    record Unknown(String name, @Nullable Object value) {}

    private static final Role[] ROLES = Role.values();

    /** The suffixes that the names of times may have. */
    private static final Pattern UNITS = Pattern.compile("(time|timestamp|ts|at|nanos|micros|millis|ns|us|ms)+$");

    private final EventSource source;
    private final Map<String, Name> known = new HashMap<>();
    private final @Nullable String[] fields = new String[ROLES.length];
    private final @Nullable Object[] values = new Object[ROLES.length];
    private final int[] ranks = new int[ROLES.length];

    /** The name of the member that contains the member of each role, or an empty string. */
    private final String[] parents = new String[ROLES.length];

    /** The names in the previous record, which save a lookup for each member. */
    private Name[] previous = {};

    final List<Unknown> unknown = new ArrayList<>();
    private long position;

    RecordMembers(EventSource source) {
        this.source = source;
    }

    Role role(String field) {
        return name(field).role;
    }

    private Name name(String field) {
        Name name = known.get(field);
        if (name == null) {
            name = classify(field);
            known.put(field, name);
        }
        return name;
    }

    private static Name classify(String field) {
        String normal = field.substring(field.lastIndexOf('/') + 1)
                .replace("_", "")
                .replace("-", "")
                .toLowerCase(Locale.ROOT);
        for (Role role : ROLES) {
            boolean isTime = role == Role.CALL || role == Role.RETURN;
            for (int rank = 0; rank < role.names.size(); rank++) {
                String name = role.names.get(rank);
                if (normal.equals(name)
                        || (isTime
                                && normal.startsWith(name)
                                && UNITS.matcher(normal.substring(name.length()))
                                        .matches())) {
                    return new Name(field, role, rank);
                }
            }
        }
        return new Name(field, Role.NONE, 0);
    }

    /** Replaces the members with those of a record. */
    void read(RawEvent record) {
        position = record.position;
        Arrays.fill(fields, null);
        Arrays.fill(values, null);
        unknown.clear();
        previous = previous.length < record.others ? new Name[record.others] : previous;
        for (int i = 0; i < record.others; i++) {
            if (previous[i] == null || !previous[i].field.equals(record.names[i])) {
                previous[i] = name(record.names[i]);
            }
            put("", previous[i], record.values[i]);
        }
    }

    private void put(String parent, Name name, @Nullable Object value) {
        String field = name.field;
        int slot = name.role.ordinal();
        String earlier = fields[slot];
        if (earlier != null) {
            if (earlier.equals(field) && parents[slot].equals(parent)) {
                throw source.error(position, "a record with " + source.field(field) + " twice");
            }
            if (value == null) {
                return;
            }
            if (values[slot] != null && ranks[slot] <= name.rank) {
                unknown.add(new Unknown(path(parent, field), value));
                return;
            }
            discard(name.role);
        }
        if (name.role == Role.NONE) {
            unknown.add(new Unknown(path(parent, field), value));
        } else {
            parents[slot] = parent;
            fields[slot] = field;
            values[slot] = value;
            ranks[slot] = name.rank;
        }
    }

    private static String path(String parent, String field) {
        return parent.isEmpty() ? field : parent + "." + field;
    }

    /** Replaces an input or an output with its parts, as in {@code {"Op": "get", "Key": "x"}} or {@code {"Value": 1}}. */
    void unwrap(Role role, Map<?, ?> parts) {
        String parent = path(role);
        remove(role);
        for (Map.Entry<?, ?> part : parts.entrySet()) {
            String field = RawEvent.text(part.getKey());
            Name name = name(field);
            Role nested = switch (name.role) {
                case INPUT -> role == Role.INPUT ? role : Role.NONE;
                case VALUE -> role;
                case CLIENT, FUNCTION, KEY -> role == Role.INPUT ? name.role : Role.NONE;
                case OUTPUT, FOUND, STATUS, ERROR -> role == Role.OUTPUT ? name.role : Role.NONE;
                default -> Role.NONE;
            };
            put(parent, nested == name.role ? name : new Name(field, nested, Integer.MAX_VALUE), part.getValue());
        }
    }

    /** Returns whether an object has a member with the given role. */
    boolean has(Map<?, ?> parts, Role role) {
        for (Object field : parts.keySet()) {
            if (role(RawEvent.text(field)) == role) {
                return true;
            }
        }
        return false;
    }

    boolean has(Role role) {
        return fields[role.ordinal()] != null;
    }

    @Nullable
    Object get(Role role) {
        return values[role.ordinal()];
    }

    /** Returns the name of a member that the record has. */
    String path(Role role) {
        return path(parents[role.ordinal()], String.valueOf(fields[role.ordinal()]));
    }

    void remove(Role role) {
        fields[role.ordinal()] = null;
        values[role.ordinal()] = null;
    }

    /** Turns a member into an unknown one, unless it is null. */
    void discard(Role role) {
        if (get(role) != null) {
            unknown.add(new Unknown(path(role), get(role)));
        }
        remove(role);
    }

    /** Returns whether a value is null, or one of the values that Go writes for a field that was never set. */
    static boolean isEmpty(@Nullable Object value) {
        return value == null
                || "".equals(value)
                || Boolean.FALSE.equals(value)
                || (value instanceof Long number && number == 0)
                || (value instanceof List<?> list && list.isEmpty());
    }
}
