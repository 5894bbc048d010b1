package dev.ariadne.docker;

/** A response of the Engine API that reports why a request has had no effect. */
final class ApiError extends RuntimeException {
    static final int NOT_MODIFIED = 304;
    static final int BAD_REQUEST = 400;
    static final int FORBIDDEN = 403;
    static final int NOT_FOUND = 404;
    static final int CONFLICT = 409;
    static final int SERVER_ERROR = 500;

    private static final long serialVersionUID = 1;

    final int status;

    ApiError(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    static void unless(boolean condition, int status, String message) {
        if (!condition) {
            throw new ApiError(status, message);
        }
    }
}
