package dev.ariadne.checker.history;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the members that a reader does not use, so that the report names each of them once. */
final class UnusedMembers {
    private static final int NAMED_MAX = 20;

    private final EventSource source;
    private final boolean isStrict;
    private final Set<String> names = new LinkedHashSet<>();

    UnusedMembers(EventSource source, ReadOptions options) {
        this.source = source;
        this.isStrict = options.isStrict;
    }

    /** Notes a member, or rejects it if the options are strict. */
    void add(String name, long position) {
        if (isStrict) {
            throw source.error(
                    position,
                    "the checker does not use " + source.field(name) + "; remove that member, or omit --strict");
        }
        names.add(name);
    }

    /** Returns the remark that names the members, or nothing if there are none. */
    List<String> remarks() {
        if (names.isEmpty()) {
            return List.of();
        }
        String named = String.join(", ", names.stream().limit(NAMED_MAX).toList());
        return List.of("ignored members: " + named + (names.size() > NAMED_MAX ? ", …" : ""));
    }

    /** Returns whether Jepsen adds this member to a completion that has not succeeded, which makes it part of the format. */
    static boolean explainsFailure(String name) {
        return name.equals("error") || name.equals("exception");
    }
}
