package dev.ariadne.kvstore.command;

/**
 * Identifies one attempt of one client, so that the client can match a reply to its request.
 *
 * @param client identifies one incarnation of a client; a restarted client has a new ID
 * @param attempt increases with every request that the client sends
 */
public record RequestId(long client, long attempt) {
    @Override
    public String toString() {
        return client + "#" + attempt;
    }
}
