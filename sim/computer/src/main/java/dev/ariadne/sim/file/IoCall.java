package dev.ariadne.sim.file;

import java.io.IOException;

/** A disk operation that returns a result. */
@FunctionalInterface
public interface IoCall<T> {
    T run() throws IOException;
}
