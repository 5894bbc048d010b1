package dev.ariadne.sim.nemesis;

import java.util.Locale;
import org.jetbrains.annotations.ApiStatus.Internal;

/** The rules by which the sweep chooses faults. The results of a batch name the rules of each failure's first run, so that a benchmark can count the bugs of each rule. */
@Internal
public enum Rule {
    AT_STEP,
    AROUND_TIMEOUT,
    VERY_LONG,
    AFTER_FAULT,
    AFTER_RECOVERY,
    HANDOVER,
    TIMED_OUTAGE,
    DISK_CALL,
    MIXED;

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
