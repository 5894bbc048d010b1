package dev.ariadne.scenarios.cli;

import java.util.List;

/** A service through which another module on the class path adds commands for Ariadne's maintainers. */
public interface CommandProvider {
    List<Class<?>> commands();
}
