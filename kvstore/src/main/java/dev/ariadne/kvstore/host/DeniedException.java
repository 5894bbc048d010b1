package dev.ariadne.kvstore.host;

/**
 * Thrown when a server rejects the client's credentials (see {@link Access}). The operation had no effect, and retrying
 * it with the same credentials will not help. The one-line message contains the server's address, its explanation and
 * the HTTP status: 401 for missing or invalid credentials, 403 for insufficient ones.
 */
public final class DeniedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    DeniedException(String message) {
        super(message);
    }
}
