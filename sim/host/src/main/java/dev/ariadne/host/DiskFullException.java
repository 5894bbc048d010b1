package dev.ariadne.host;

import java.io.IOException;

/** Thrown if the disk has no free space to create or write a file. The call may be repeated when space is available. */
public class DiskFullException extends IOException {
    private static final long serialVersionUID = 1;

    public DiskFullException(String message) {
        super(message);
    }
}
