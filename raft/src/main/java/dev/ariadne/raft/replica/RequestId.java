package dev.ariadne.raft.replica;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.raft.log.Bytes;

/**
 * Identifies a command across retries, for {@link Replica#execute(RequestId, Bytes)}. A client creates the ID once for
 * each command, and sends the same ID with every retry.
 *
 * @param client a name of 1 to 128 bytes, such as a UUID, that no other client uses. A client has one request in flight
 *     at a time, so concurrent requests need different names. A client that forgets its sequence needs a new name.
 * @param sequence a number that is higher than in the client's previous request
 * @param createdMillis the time of the first attempt, in milliseconds since the epoch. The cluster uses it to reject a
 *     retry from a client that it has forgotten. A wrong clock can cause rejections, but never a second application.
 */
public record RequestId(String client, long sequence, long createdMillis) {
    static final int CLIENT_BYTES_MAX = 128;

    public RequestId {
        Bytes name = Bytes.utf8(client);
        checkArgument(
                !name.isEmpty()
                        && name.length() <= CLIENT_BYTES_MAX
                        && name.toUtf8().equals(client),
                "the client name must be 1 to %s bytes of valid Unicode, not \"%s\"",
                CLIENT_BYTES_MAX,
                client);
        checkArgument(sequence >= 0, "the sequence must not be negative, but is %s", sequence);
        checkArgument(createdMillis > 0, "createdMillis must be positive, not %s", createdMillis);
    }

    /** Creates an ID with the current time. */
    public static RequestId of(String client, long sequence) {
        return new RequestId(client, sequence, System.currentTimeMillis());
    }

    /**
     * Parses the result of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static RequestId parse(String text) {
        int second = text.lastIndexOf(':');
        int first = text.lastIndexOf(':', second - 1);
        String expected = "a request ID must have the form client:sequence:milliseconds, not \"" + text + "\"";
        checkArgument(first >= 0, "%s", expected);
        try {
            return new RequestId(
                    text.substring(0, first),
                    Long.parseLong(text.substring(first + 1, second)),
                    Long.parseLong(text.substring(second + 1)));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(expected, e);
        }
    }

    /** Returns {@code client:sequence:createdMillis}. */
    @Override
    public String toString() {
        return client + ":" + sequence + ":" + createdMillis;
    }
}
