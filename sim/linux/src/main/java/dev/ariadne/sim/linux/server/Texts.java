package dev.ariadne.sim.linux.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.machine.TestClasses;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** Reads scripts, and shortens statements for messages. */
public final class Texts {
    private Texts() {}

    /** Reads a script from the test's class path. */
    public static String resource(String path) {
        try (InputStream in =
                TestClasses.defaultOrigin().getResourceAsStream(path.startsWith("/") ? path.substring(1) : path)) {
            if (in == null) {
                throw new IllegalArgumentException("The SQL script " + path
                        + " is not on the class path. Give its path relative to a folder such as src/main/resources.");
            }
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a text on one line, without its middle part if it exceeds the length. */
    public static String clip(String text, int length) {
        String shortened = text.length() <= length
                ? text
                : text.substring(0, length / 2 - 2) + " ... " + text.substring(text.length() - length / 2 + 3);
        return shortened.replaceAll("\\p{Cntrl}+", " ");
    }
}
