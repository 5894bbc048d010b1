package dev.ariadne.scenarios.lab.planted;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;

/** Planted bugs are patches that git applies, but {@code mvn test} must pass without git. */
final class Git {
    private Git() {}

    /** Skips the current test if git is not installed. */
    static void assumeInstalled() {
        try {
            new ProcessBuilder("git", "--version").start().destroy();
        } catch (IOException e) {
            abort("This test needs git on the PATH.");
        }
    }
}
