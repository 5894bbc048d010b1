package dev.ariadne.scenarios.run;

/** Reports invalid user input. The message is one line that names the input and the expected form. */
final class UsageException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UsageException(String message) {
        super(message);
    }
}
