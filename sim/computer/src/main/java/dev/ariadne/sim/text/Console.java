package dev.ariadne.sim.text;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;

/** Prints all of Ariadne's own output during a test, without its {@link Secrets}. A simulated thread must disable its hooks before it prints here. */
public final class Console {
    private Console() {}

    /** Prints one or more lines on standard output. */
    public static void println(String text) {
        System.out.println(Secrets.mask(text));
    }

    /** Prints one or more lines on standard error. */
    public static void printError(String text) {
        System.err.println(Secrets.mask(text));
    }

    /** Prints on the error stream of the process. A build tool shows that stream even if it captures {@code System.err}. */
    public static void printUncaptured(String text) {
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, Charset.defaultCharset())
                .println(Secrets.mask(text));
    }
}
