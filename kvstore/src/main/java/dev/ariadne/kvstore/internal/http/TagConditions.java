package dev.ariadne.kvstore.internal.http;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.kvstore.command.KvOperation.IfRevision;
import dev.ariadne.kvstore.command.KvOperation.IfRevisionIn;
import dev.ariadne.kvstore.command.KvOperation.Update;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The {@code If-Match} and {@code If-None-Match} headers of a request (RFC 9110, §13). The entity tag of a key is its
 * revision in quotes, and an absent key has revision 0.
 */
record TagConditions(@Nullable Tags ifMatch, @Nullable Tags ifNoneMatch) {
    static final TagConditions NONE = new TagConditions(null, null);
    static final String ETAG = "ETag";
    static final String NOT_APPLICABLE = "If-Match and If-None-Match do not apply to this request; remove the header";

    /** Stands for any existing revision that no header names. No key has this revision. */
    static final long UNNAMED = Long.MAX_VALUE;

    // An AsciiString caches its hash, which every lookup of a header needs.
    private static final AsciiString IF_MATCH = AsciiString.cached("If-Match");
    private static final AsciiString IF_NONE_MATCH = AsciiString.cached("If-None-Match");

    private static final Pattern TAG = Pattern.compile("\\G[ \t,]*(W/)?\"([^\" \t]*)\"[ \t]*(?:,[ \t,]*|$)");
    private static final Pattern REVISION = Pattern.compile("[1-9][0-9]{0,17}");

    /**
     * The value of one header.
     *
     * @param isAny whether the value is {@code *}
     * @param revisions omits the tags that cannot match any key
     */
    record Tags(boolean isAny, List<Long> revisions) {
        boolean matches(long revision) {
            return revision != 0 && (isAny || revisions.contains(revision));
        }
    }

    /** @throws IllegalArgumentException if a header is malformed */
    static TagConditions of(HttpHeaders headers) {
        Tags match = parse(headers, IF_MATCH, false);
        Tags noneMatch = parse(headers, IF_NONE_MATCH, true);
        return match == null && noneMatch == null ? NONE : new TagConditions(match, noneMatch);
    }

    private static @Nullable Tags parse(HttpHeaders headers, AsciiString name, boolean matchesWeakTags) {
        if (!headers.contains(name)) {
            return null;
        }
        String value = String.join(", ", headers.getAll(name));
        if (value.equals("*")) {
            return new Tags(true, List.of());
        }
        List<Long> revisions = new ArrayList<>();
        int end = -1;
        for (Matcher tag = TAG.matcher(value); tag.find(); end = tag.end()) {
            if ((matchesWeakTags || tag.group(1) == null)
                    && REVISION.matcher(tag.group(2)).matches()) {
                revisions.add(Long.parseLong(tag.group(2)));
            }
        }
        checkArgument(
                end == value.length(),
                "%s must be * or a list of quoted revisions, such as \"7\", not '%s'",
                name,
                value);
        return new Tags(false, revisions);
    }

    static String tag(long revision) {
        return "\"" + revision + "\"";
    }

    boolean isEmpty() {
        return ifMatch == null && ifNoneMatch == null;
    }

    boolean holdFor(long revision) {
        return (ifMatch == null || ifMatch.matches(revision))
                && (ifNoneMatch == null || !ifNoneMatch.matches(revision));
    }

    /** Returns the revisions for which the conditions hold, which may include 0 and {@link #UNNAMED}. */
    List<Long> permitted() {
        List<Long> candidates = new ArrayList<>(ifMatch == null ? List.of() : ifMatch.revisions());
        candidates.addAll(List.of(0L, UNNAMED));
        return candidates.stream().distinct().filter(this::holdFor).toList();
    }

    /** Returns the update under these conditions, as an {@link IfRevision} if they permit at most one revision. */
    Update guard(Update update) {
        List<Long> permitted = permitted();
        if (permitted.contains(UNNAMED)) {
            List<Long> forbidden = new ArrayList<>(ifNoneMatch == null ? List.of() : ifNoneMatch.revisions());
            if (!holdFor(0)) {
                forbidden.add(0L);
            }
            return new IfRevisionIn(forbidden, true, update);
        }
        return permitted.size() > 1
                ? new IfRevisionIn(permitted, false, update)
                : new IfRevision(permitted.isEmpty() ? UNNAMED : permitted.get(0), update);
    }

    /** Applies the conditions to the response to a GET request. An error response takes precedence over them. */
    ApiResponse applyTo(ApiResponse response) {
        String tag = response.headers().get(ETAG);
        long revision = tag == null ? UNNAMED : Long.parseLong(tag.substring(1, tag.length() - 1));
        if (response.status() != 200 || holdFor(revision)) {
            return response;
        } else if (response.rest() != null) {
            response.rest().end();
        }
        return ifMatch == null || ifMatch.matches(revision)
                ? ApiResponse.notModified(response.headers())
                : ApiResponse.line(412, "If-Match does not name the current entity tag");
    }
}
