package dev.ariadne.requests;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Everything that distinguishes a request from another one. Two requests with equal identities are copies. The values may be secret, so no method returns them. */
public final class RequestIdentity {
    private final String text;
    private final Map<String, ?> parts;

    /** @param parts the values in addition to the text, by names such as "login" and "header x-tenant" */
    public RequestIdentity(String text, Map<String, ?> parts) {
        this.text = text;
        this.parts = Map.copyOf(parts);
    }

    /** Returns the names of the parts that differ, apart from the text. A report can show them. */
    public List<String> differencesFrom(RequestIdentity other) {
        return Stream.concat(parts.keySet().stream(), other.parts.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(parts.get(name), other.parts.get(name)))
                .sorted()
                .toList();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RequestIdentity identity && text.equals(identity.text) && parts.equals(identity.parts);
    }

    /** A part can be a mutable object of the application, so only the text is hashed. */
    @Override
    public int hashCode() {
        return text.hashCode();
    }
}
