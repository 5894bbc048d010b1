package dev.ariadne.sim.check;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Says which checks of a run are on. A test can change these settings while it runs. */
@Internal
public final class CheckSettings {
    private final Set<GenericCheck> requested = EnumSet.noneOf(GenericCheck.class);
    private final Set<GenericCheck> turnedOff = EnumSet.noneOf(GenericCheck.class);

    /** The number of failures that each ignored text has matched. */
    final Map<String, Long> ignored = new LinkedHashMap<>();

    private boolean isStrict;
    private boolean isMuted;

    /** Turns all optional checks on. */
    public void beStrict() {
        isStrict = true;
    }

    public void turnOn(GenericCheck check) {
        requested.add(check);
        turnedOff.remove(check);
    }

    public void turnOff(GenericCheck check) {
        turnedOff.add(check);
    }

    /** Suspends or resumes all generic checks, so that a reference run reaches its measurements. */
    public void mute(boolean mutes) {
        isMuted = mutes;
    }

    public boolean isOn(GenericCheck check) {
        return check.isOptional ? includesOptionalCases(check) : isAllowed(check);
    }

    /** Returns whether a check also reports the cases that are often harmless. */
    public boolean includesOptionalCases(GenericCheck check) {
        return isRequested(check) || (isStrict && isAllowed(check));
    }

    /** Returns whether the test has passed a check to {@code failOn}. A costly check then examines every run. */
    public boolean isRequested(GenericCheck check) {
        return requested.contains(check) && isAllowed(check);
    }

    /** Returns false for a check that is muted, or that the test has turned off. */
    public boolean isAllowed(GenericCheck check) {
        return !isMuted && !turnedOff.contains(check);
    }

    /** Returns the first of the ignored texts that matches a failure. */
    public Optional<String> textIgnoring(String name, String detail) {
        return ignored.keySet().stream()
                .filter(text -> name.contains(text) || detail.contains(text))
                .findFirst();
    }
}
