package dev.ariadne.checker.history;

import java.util.List;

/**
 * A history that was read from a file.
 *
 * @param remarks messages for the user about how the file was interpreted; may be empty
 */
public record Recording(History history, List<String> remarks) {
    public Recording {
        remarks = List.copyOf(remarks);
    }
}
