package dev.ariadne.sim.race;

import dev.ariadne.sim.agent.CheckedSite;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The detector's state for one instruction in one run. */
final class SiteState {
    final CheckedSite code;
    int passes;

    /** The sites that have raced with this one, each with the rank of its most informative report. */
    final Map<SiteState, Integer> reported = new LinkedHashMap<>();

    /** The number of further passes that record their stacks. */
    int wantedStacks = 1;

    @Nullable
    Throwable latestStack;

    /** The class of the latest receiver, and its name if it is not thread-safe. */
    private @Nullable Class<?> receiverClass;

    String unsafeType = "";
    boolean writes;

    /** Whether this call has replaced a value in a map with one that may depend on the old value. */
    boolean updatesEntry;

    SiteState(CheckedSite code) {
        this.code = code;
        writes = code.kind() == CheckedSite.Kind.WRITE || code.kind() == CheckedSite.Kind.WRITE_ELEMENT;
    }

    /** Classifies the call at this site, and returns whether its receiver is not thread-safe. */
    boolean callsUnsafe(Object receiver) {
        if (receiver.getClass() != receiverClass) {
            UnsafeTypes.UnsafeType type = UnsafeTypes.of(receiver.getClass()).orElse(null);
            unsafeType = type == null ? "" : type.name();
            writes = type != null && type.writes().matcher(code.called()).matches();
            receiverClass = receiver.getClass();
        }
        return !unsafeType.isEmpty();
    }

    @Nullable
    Throwable stackIfWanted() {
        if (wantedStacks == 0) {
            return null;
        }
        wantedStacks--;
        latestStack = new Throwable();
        return latestStack;
    }
}
