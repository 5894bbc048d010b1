package dev.ariadne.sim.workload.http;

import com.google.gson.JsonElement;
import java.net.URI;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The part of a session that the checks of a response use. */
interface SessionValues {
    Placeholders placeholders();

    String fill(String template);

    Optional<JsonElement> jsonOf(Response response);

    void save(String name, Saved value);

    /** @param base the URL to which the value is relative, if the value is a Location */
    record Saved(String text, @Nullable URI base) {}
}
