package dev.ariadne.sim.file;

import java.io.IOException;
import java.nio.file.NotLinkException;
import java.util.List;

/**
 * A path that is not on the simulated disk. It belongs to root, so a program can neither create, rename nor delete it. Access takes no
 * simulated time, and disk faults do not affect it.
 */
interface ExternalFile {
    /** Returns the path as the program gave it, for messages. */
    String given();

    SimAttributes attributes() throws IOException;

    /** Returns the names in this directory, in ascending order. */
    List<String> list() throws IOException;

    /** Opens the file. The caller has checked the permissions. */
    Content open() throws IOException;

    default String readLink() throws IOException {
        attributes();
        throw new NotLinkException(given());
    }
}
