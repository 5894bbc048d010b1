package dev.ariadne.sim.workload.http;

import java.net.URI;
import org.jspecify.annotations.Nullable;

/** The part of a session that the checks of a response use. */
interface SessionValues {
    Placeholders placeholders();

    String fill(String template);

    void save(String name, Saved value);

    /** @param base the URL to which the value is relative, if the value is a Location */
    record Saved(String text, @Nullable URI base) {}
}
