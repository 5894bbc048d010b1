package dev.ariadne.requests;

/** Ends the exploration of a call. The message is the sentence that the summary shows for the endpoint. */
final class NotCheckableException extends Exception {
    private static final long serialVersionUID = 1;

    NotCheckableException(String reason) {
        super(reason);
    }
}
