package dev.ariadne.sim.engine.settings;

/** Reports an invalid option or annotation in one line, without a stack trace. */
public final class BadSettingException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public BadSettingException(String line) {
        super(line, null, false, false);
    }
}
