package dev.ariadne.checker.history;

import dev.ariadne.checker.history.RecordedResponse.Member;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the empty errors that may stand for an exception without a message. An empty error usually means a success, but
 * the message of a timeout is often an empty text in Python, and null in Java.
 */
final class EmptyErrors {
    private EmptyErrors() {}

    /** Marks such errors as unclear. {@code returned} holds the responses of the operations that have a return time. */
    static void mark(List<RecordedResponse> returned) {
        Set<String> functionsWithoutError = new HashSet<>();
        Set<Member> inSuccessfulReads = new HashSet<>();
        Set<Member> inFailedWrites = new HashSet<>();
        for (RecordedResponse response : returned) {
            if (response.lacksError()) {
                functionsWithoutError.add(response.function());
            }
            if (response.returnsWrittenValue()) {
                response.emptyError().ifPresent(inSuccessfulReads::add);
            } else if (response.isWrite() && response.hasFalseFlag()) {
                response.emptyError().ifPresent(inFailedWrites::add);
            }
        }
        boolean writesSetFlag = returned.stream()
                .anyMatch(response -> response.isWrite() && response.signals().contains(OutcomeSignal.SUCCESS));
        for (RecordedResponse response : returned) {
            response.emptyError().ifPresent(error -> {
                boolean differsFromSuccess = error.value() != null
                        && functionsWithoutError.contains(response.function())
                        && !inSuccessfulReads.contains(error);
                // A write has no negative result, so its false flag shows how the program records an exception.
                boolean resemblesFailedWrite =
                        writesSetFlag && response.hasFalseFlag() && inFailedWrites.contains(error);
                if (differsFromSuccess || resemblesFailedWrite) {
                    response.signal(OutcomeSignal.UNCLEAR, error);
                }
            });
        }
    }
}
