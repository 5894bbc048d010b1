package dev.ariadne.sim.hook.net;

import dev.ariadne.sim.hook.Guest;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/** Lets Ariadne's own requests have the headers that the JDK's HTTP client restricts. The JDK's property for that would also affect the user's clients. */
public final class HeaderHooks {
    @SuppressWarnings("UnnecessaryLambda") // a simulated thread must not link a lambda
    private static final BiPredicate<String, String> ALL = (name, value) -> true;

    private HeaderHooks() {}

    /** Runs code that builds and submits a request. Other threads keep the restrictions meanwhile. */
    public static <T> T withoutRestrictions(Supplier<T> code) {
        Guest guest = Guest.current();
        if (guest == null) {
            return code.get();
        }
        guest.allowsAllHeaders = true;
        try {
            return code.get();
        } finally {
            guest.allowsAllHeaders = false;
        }
    }

    /** Replaces the JDK's filter of header names. */
    public static BiPredicate<String, String> allowed(BiPredicate<String, String> filter) {
        Guest guest = Guest.current();
        return guest != null && guest.allowsAllHeaders ? ALL : filter;
    }
}
