package dev.ariadne.sim.postgres.common;

import dev.ariadne.sim.linux.server.SqlWords;
import dev.ariadne.sim.linux.server.Texts;
import dev.ariadne.sim.text.BinaryText;
import dev.ariadne.sim.text.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One execution of a statement, and its result so far. */
public final class Statement {
    private static final int ROWS_KEPT = 20;
    private static final int ROWS_SHOWN = 3;
    private static final int TEXT_MAX = 400;
    private static final int VALUE_MAX = 60;
    private static final Pattern WRITE_TAG =
            Pattern.compile("(INSERT \\d+|UPDATE|DELETE|MERGE|COPY) [1-9]\\d*|CALL|DO");
    private static final Pattern ENDING_TAG = Pattern.compile("(COMMIT|ROLLBACK)( PREPARED)?|PREPARE TRANSACTION");
    private static final Pattern WRITE_IN_WITH =
            Pattern.compile("(?is)\\s*with\\b.*\\(\\s*(insert|update|delete)\\s.*");

    /** The count of a tag omits the rows that a trigger or a rule has written. */
    private static final Pattern NO_ROWS_TAG = Pattern.compile("(INSERT \\d+|UPDATE|DELETE|MERGE|COPY) 0");

    private static final Pattern OTHER_CHANGE_TAG =
            Pattern.compile("(CREATE|ALTER|DROP|TRUNCATE|REFRESH|GRANT|REVOKE|COMMENT|NOTIFY|COMMIT PREPARED)\\b.*");
    private static final Pattern NEEDS_UNUSED_DATABASE = Pattern.compile(
            "(?i)\\b(create\\s+database\\b[^;]*\\btemplate|alter\\s+database\\b[^;]*\\brename|drop\\s+database)\\b");

    /** The text with placeholders. */
    final String sql;

    final List<Value> parameters;

    /** The offset of the request in the client's stream. */
    final long position;

    final long receivedAt;

    List<String> columns = List.of();

    /** The first rows. */
    public final List<List<Value>> rows = new ArrayList<>();

    private int rowCount;

    /** The command tag, such as "UPDATE 1". A simple query with several statements has the last tag. */
    String tag = "";

    /** The tag that has ended a transaction, or an empty string. In a simple query, statements that change nothing may follow that tag. */
    String ending = "";

    private boolean hasWritten;
    private boolean hasOtherChange;
    private boolean hasCommitTag;

    public @Nullable String error;

    long completedAt;

    /** Whether the backend has waited, for example for a lock, before it responded. A preemption does not count. */
    boolean hasWaited;

    Statement(String sql, List<Value> parameters, long position, long receivedAt) {
        this.sql = sql;
        this.parameters = parameters;
        this.position = position;
        this.receivedAt = receivedAt;
    }

    void addRow(List<Value> row) {
        if (rowCount++ < ROWS_KEPT) {
            rows.add(row);
        }
    }

    void addTag(String next) {
        tag = next;
        hasOtherChange |= OTHER_CHANGE_TAG.matcher(next).matches();
        hasCommitTag |= next.equals("COMMIT");
        if (ENDING_TAG.matcher(next).matches()) {
            ending = next;
        } else if (next.equals("BEGIN")
                || next.equals("START TRANSACTION")
                || WRITE_TAG.matcher(next).matches()) {
            ending = "";
        }
        if (next.startsWith("SELECT")) {
            hasWritten |= WRITE_IN_WITH.matcher(sql).matches();
        } else if (!next.startsWith("COPY") || SqlToken.split(sql).stream().anyMatch(token -> token.is("stdin"))) {
            hasWritten |= WRITE_TAG.matcher(next).matches();
            hasOtherChange |= NO_ROWS_TAG.matcher(next).matches();
        }
    }

    /** Returns whether the statement is known to have changed rows. Writes made by a function that the statement calls are not detected. */
    boolean hasWritten() {
        return hasWritten;
    }

    /** Returns whether the statement may have changed anything. The tag does not show the writes of a function, a trigger or a nested statement. */
    boolean mayHaveWritten() {
        if (hasWritten || hasOtherChange) {
            return true;
        }
        SqlWords words = words();
        return words.callsUnknownFunction()
                || words.hasAfter("(", "insert", "update", "delete", "merge")
                || words.hasStatement("create", "execute")
                || (words.hasStatement("select", "with") && words.has("into"))
                || (words.hasStatement("explain") && words.has("analyze"));
    }

    /** Returns whether a commit may have preceded the end of the request. For example, a procedure can commit and then fail. */
    boolean mayHaveCommittedMidway() {
        return (hasCommitTag && !ending.equals("COMMIT")) || (error != null && words().hasStatement("call", "do"));
    }

    private SqlWords words() {
        return new SqlWords(SqlToken.split(sql).stream().map(SqlToken::text));
    }

    /** Returns the identifier in PREPARE TRANSACTION, COMMIT PREPARED or ROLLBACK PREPARED. */
    String transactionId() {
        List<SqlToken> tokens = SqlToken.split(sql);
        for (int i = tokens.size() - 1; i > 0; i--) {
            if (tokens.get(i).isLiteral()
                    && (tokens.get(i - 1).is("transaction") || tokens.get(i - 1).is("prepared"))) {
                return tokens.get(i).value();
            }
        }
        return "";
    }

    /** Returns the statement on one line, with the values of its parameters. A long statement is shortened. */
    public String text() {
        return SqlText.shorten(wholeText(), TEXT_MAX);
    }

    /** Returns the statement with the values of its parameters. Only long values are shortened. */
    String wholeText() {
        StringBuilder text = new StringBuilder();
        int end = 0;
        for (SqlToken token : SqlToken.split(sql)) {
            int index = token.parameter() - 1;
            text.append(token.start() > end && end > 0 ? " " : "");
            text.append(
                    index >= 0 && index < parameters.size()
                            ? Texts.clip(parameters.get(index).literal(), VALUE_MAX)
                            : token.text());
            end = token.end();
        }
        return text.toString();
    }

    /** Returns the whole statement, its parameters, and its result if that is a single row. Binary values also appear as text. */
    String data() {
        return Stream.concat(parameters.stream(), rowCount == 1 ? rows.get(0).stream() : Stream.empty())
                .map(value -> value.text()
                        + (value.isBinary() && value.bytes() != null ? " " + BinaryText.of(value.bytes()) : ""))
                .collect(Collectors.joining(" ", sql + " ", ""));
    }

    /** Returns the result on one line, such as {@code 1 row: id=1, balance=100}, {@code UPDATE 1} or the error. */
    String result() {
        if (error != null) {
            return Texts.clip(error, TEXT_MAX);
        } else if (rowCount == 0) {
            return tag.startsWith("SELECT") ? "no rows" : tag.isEmpty() ? "done" : tag;
        }
        boolean isQuery = tag.isEmpty() || tag.startsWith("SELECT");
        String shown = rows.stream().limit(ROWS_SHOWN).map(this::describe).collect(Collectors.joining("; "));
        String head = !isQuery ? tag : rowCount + (rowCount == 1 ? " row" : " rows");
        return Texts.clip(head + ": " + shown + (rowCount > ROWS_SHOWN ? "; ..." : ""), TEXT_MAX);
    }

    private String describe(List<Value> row) {
        return IntStream.range(0, row.size())
                .mapToObj(i -> (i < columns.size() ? columns.get(i) + "=" : "")
                        + Texts.clip(row.get(i).text(), VALUE_MAX))
                .collect(Collectors.joining(", "));
    }

    /** Returns the statement and its result. */
    @Override
    public String toString() {
        String text = text();
        String result = result();
        return text.equalsIgnoreCase(result) ? text : text + " -> " + result;
    }

    /** Names the statement in a sentence. The sentence can become the message of a violation, so its form must not change. */
    public String task() {
        return "the statement \"" + Texts.clip(wholeText(), TEXT_MAX) + "\"";
    }

    /** Returns whether a statement fails if another session is connected to the database that it names. */
    public static boolean needsUnusedDatabase(String sql) {
        return NEEDS_UNUSED_DATABASE.matcher(sql).find();
    }

    public static String task(String sql) {
        return new Statement(sql, List.of(), 0, 0).task();
    }
}
