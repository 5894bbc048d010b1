package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.Keyword;
import dev.ariadne.checker.edn.Symbol;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Assigns process numbers to the clients in a file. A client that is identified by a non-negative integer keeps that
 * number. A named client gets an unused negative number.
 */
final class Clients {
    private static final Pattern SHORT_INTEGER = Pattern.compile("0|[1-9][0-9]{0,17}");
    private static final String NEMESIS = "nemesis";

    /** The numbers of clients that the file identifies by a name or a negative integer. */
    private final Map<Object, Long> numbers = new LinkedHashMap<>();

    private final Set<Long> taken = new HashSet<>();
    private long next = -1;

    /**
     * Returns the client for a process field, or null for nil and the nemesis. A string of digits counts as an integer.
     */
    static @Nullable Object client(@Nullable Object process) {
        if (process instanceof String text
                && !text.isEmpty()
                && text.charAt(0) <= '9'
                && SHORT_INTEGER.matcher(text).matches()) {
            return Long.valueOf(text);
        }
        return process == null || isNemesis(process) ? null : process;
    }

    static boolean isNemesis(@Nullable Object process) {
        return NEMESIS.equals(RawEvent.name(process));
    }

    /** Returns whether the value is a name. A name may belong to a client or to another process, such as a logger. */
    static boolean isName(Object client) {
        return client instanceof String || client instanceof Keyword || client instanceof Symbol;
    }

    long number(Object client) {
        if (client instanceof Long number && number >= 0) {
            return number;
        }
        Long known = numbers.get(client);
        if (known != null) {
            return known;
        }
        long number = client instanceof Long itself && !taken.contains(itself) ? itself : free();
        taken.add(number);
        numbers.put(client, number);
        return number;
    }

    private long free() {
        while (taken.contains(next)) {
            next--;
        }
        return next;
    }
}
