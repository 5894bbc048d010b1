package dev.ariadne.sim.mysql;

import dev.ariadne.sim.linux.server.SqlWords;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Detects the requests of one connection that may commit a change. The number of affected rows omits the writes of routines, triggers and schema changes. */
final class CommitDetector {
    /** The server executes a comment that begins with an exclamation mark, so only the start of such a comment is skipped. */
    private static final Pattern TOKEN = Pattern.compile(
            String.join(
                    "|",
                    "(/\\*!\\d*+|/\\*.*?\\*/|(?:#|--(?=\\s))[^\\n]*+)",
                    "'(?:[^'\\\\]++|\\\\.)*+'",
                    "\"(?:[^\"\\\\]++|\\\\.)*+\"",
                    "`[^`]*+`",
                    "[\\p{L}\\w$]++",
                    "\\S"),
            Pattern.DOTALL);

    private final Triggers triggers;

    /** Whether the open transaction may have changed rows. */
    private boolean hasWritten;

    // These fields describe the latest request.
    private boolean mayWrite;
    private boolean endsTransaction;
    private boolean hasCommitted;

    CommitDetector(Triggers triggers) {
        this.triggers = triggers;
    }

    /** @param sql the statements of the request; empty for other commands */
    void request(String sql) {
        triggers.observe(sql);
        SqlWords words = new SqlWords(TOKEN.matcher(sql)
                .results()
                .filter(token -> token.group(1) == null)
                .map(MatchResult::group));
        // A procedure can commit at any point, even if it then fails or leaves another transaction open.
        boolean runsHiddenStatements = words.hasStatement("call", "execute");
        boolean firesTriggers = words.hasStatement("insert", "update", "delete", "replace", "load")
                || (words.hasStatement("with") && words.hasAfter(")", "update", "delete"));
        mayWrite = runsHiddenStatements || words.callsUnknownFunction() || (firesTriggers && triggers.mayExist());
        endsTransaction = words.hasStatement("commit", "begin", "start", "lock");
        hasCommitted = runsHiddenStatements
                || words.hasStatement("create", "alter", "drop", "truncate", "rename", "grant", "revoke")
                || words.hasAfter("xa", "prepare", "commit");
    }

    /** Declares that the statements of the latest request are unknown. */
    void assumeWrite() {
        mayWrite = true;
        triggers.assume();
    }

    void response(Response response) {
        if (response.error != null) {
            return;
        }
        hasWritten |= mayWrite || response.affectedRows > 0;
        hasCommitted |= hasWritten && (endsTransaction || !response.isInTransaction);
        hasWritten &= response.isInTransaction;
    }

    boolean mayHaveCommitted() {
        return hasCommitted;
    }
}
