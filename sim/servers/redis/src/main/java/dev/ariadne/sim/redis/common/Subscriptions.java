package dev.ariadne.sim.redis.common;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The channels, patterns and shard channels of one connection, as the server has confirmed them. */
final class Subscriptions {
    private static final Pattern CHANGE = Pattern.compile("(?i)[ps]?(un)?subscribe");

    /** @param kind the command that subscribes, in lower case */
    private record Subscription(String kind, String name) {}

    private final Set<Subscription> all = new HashSet<>();

    /** Returns whether a word is a command that changes subscriptions, or the kind of its confirmation. */
    static boolean isChange(String word) {
        return CHANGE.matcher(word).matches();
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    void clear() {
        all.clear();
    }

    /** Returns the number of confirmations that a change gets. Without arguments, it gets one for each subscription that it ends. */
    long confirmationsOf(Command change) {
        String kind = change.name().toLowerCase(Locale.ROOT).replace("un", "");
        return change.words().size() > 1
                ? change.words().size() - 1
                : Math.max(
                        1, all.stream().filter(each -> each.kind.equals(kind)).count());
    }

    /** Applies a decoded message if it is a confirmation. */
    void update(@Nullable Object message) {
        if (message instanceof List<?> parts
                && parts.size() > 1
                && parts.get(0) instanceof String kind
                && isChange(kind)) {
            Subscription subscription = new Subscription(kind.replace("un", ""), String.valueOf(parts.get(1)));
            if (kind.equals(subscription.kind)) {
                all.add(subscription);
            } else {
                all.remove(subscription);
            }
        }
    }
}
