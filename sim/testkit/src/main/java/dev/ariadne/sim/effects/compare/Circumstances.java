package dev.ariadne.sim.effects.compare;

import dev.ariadne.sim.text.SqlTables;
import java.util.List;

/**
 * The facts about an experiment that can excuse its rows.
 *
 * @param usual the statements of its requests without races and faults
 * @param ordersIfRejected the orders that are permitted if each request with an indeterminate response was rejected, despite its status
 * @param handlerWrites the statements with which a request has changed rows after the response to its commit was lost
 */
public record Circumstances(Event event, Statements usual, List<String> ordersIfRejected, List<String> handlerWrites) {
    /** Says what has happened in an experiment. */
    public enum Event {
        /** Two different requests have raced, and both have succeeded. */
        RACE,
        /** Like {@link #RACE}, and one of the requests is a deletion. */
        RACE_WITH_DELETION,
        /** Like {@link #RACE}, for one endpoint and one login. The requests may differ only in a token, as those of a double click do. */
        RACE_OF_ONE_USER,
        /** Two requests or copies have both succeeded, although each serial order rejects its second request, as with the last seat. */
        RACE_OF_RIVALS,
        /** A request has raced with its copy, and both have succeeded. */
        RACE_OF_COPIES,
        /** Like {@link #RACE_OF_COPIES}, for a method that HTTP defines as idempotent. */
        RACE_OF_IDEMPOTENT_COPIES,
        /** Two requests have raced, and at least one has not succeeded. */
        RACE_WITH_FAILURE,
        /** A fault has hit a request or its background work, and no later constant applies. */
        FAILURE,
        /** The service has acknowledged a request although one of its statements failed. */
        IGNORED_FAILURE,
        /** The response to a commit was lost, so the request failed. Its retry has succeeded, and has started background work. */
        RETRY_WITH_WORK,
        /** The response to a commit was lost after the background work had had its effect. */
        FAILURE_AFTER_WORK;

        boolean isOfCopies() {
            return this == RACE_OF_COPIES || this == RACE_OF_IDEMPOTENT_COPIES;
        }

        boolean hasFailure() {
            return this != RACE
                    && this != RACE_WITH_DELETION
                    && this != RACE_OF_ONE_USER
                    && this != RACE_OF_RIVALS
                    && !isOfCopies();
        }

        boolean hasFault() {
            return hasFailure() && this != RACE_WITH_FAILURE;
        }
    }

    /** The SQL of the requests' own threads, and that of their background work. */
    public record Statements(List<String> own, List<String> background) {
        /** Returns whether a request adds a row to a table, which its background work then changes or removes. An outbox is such a table. */
        public boolean isQueue(String table) {
            return own.stream().anyMatch(sql -> SqlTables.insertsInto(sql, table))
                    && background.stream()
                            .anyMatch(sql -> SqlTables.writes(sql, table) && !SqlTables.insertsInto(sql, table));
        }

        /** Returns whether a table is the first one that a request writes. */
        boolean isWrittenFirst(String table) {
            return own.stream()
                    .flatMap(sql -> SqlTables.writtenBy(sql).stream())
                    .limit(1)
                    .anyMatch(first -> SqlTables.isSame(first, table));
        }

        /** Returns whether only the background work uses a table, and only adds rows to it. */
        boolean isOutputOfWork(String table) {
            return isResultOfWork(table)
                    && own.stream().noneMatch(sql -> SqlTables.mentions(sql, table))
                    && background.stream()
                            .allMatch(sql -> !SqlTables.mentions(sql, table) || SqlTables.insertsInto(sql, table));
        }

        boolean isResultOfWork(String table) {
            return !isQueue(table) && background.stream().anyMatch(sql -> SqlTables.writes(sql, table));
        }
    }
}
