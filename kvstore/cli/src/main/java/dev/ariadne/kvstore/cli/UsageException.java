package dev.ariadne.kvstore.cli;

/** Reports invalid user input. The message is one line that names the input and the expected form. */
public class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public UsageException(String message) {
        super(message);
    }
}
