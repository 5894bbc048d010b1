package dev.ariadne.scenarios.cli.support;

/** Reports invalid user input. The message is one line that names the input and the expected form. */
public final class UsageException extends dev.ariadne.kvstore.cli.UsageException {
    private static final long serialVersionUID = 1;

    public UsageException(String message) {
        super(message);
    }
}
