package dev.ariadne.sim.junit;

/** Reports an invalid option or annotation in one line, without a stack trace. */
final class BadSettingException extends RuntimeException {
    private static final long serialVersionUID = 1;

    BadSettingException(String line) {
        super(line, null, false, false);
    }
}
