package dev.ariadne.requests;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Reports the statements and the commits of a connection to the current thread's {@link Execution}, or else to the {@link Background}. */
public final class TracedConnection {
    static final String ROLLBACK = "rollback";

    private static final String COMMIT = "commit";

    /** A write can be nested in a query, for example to return a generated key. */
    private static final Pattern WRITE = Pattern.compile(
            "(?i)\\b(insert|merge|replace)\\s+(\\w+\\s+)?into\\b|\\bdelete\\s+(\\w+\\s+)?from\\b|\\bupdate\\s+\\S+(\\s+\\S+){0,2}\\s+set\\b|^\\W*call\\b");

    /** The update count of a procedure does not include its writes. */
    private static final Pattern CALL = Pattern.compile("(?i)\\W*call\\b");

    /** Whether a statement is in progress. A data source that wraps another one passes each statement through two traced connections. */
    private static final ThreadLocal<Boolean> IS_IN_STATEMENT = ThreadLocal.withInitial(() -> false);

    private final Connection real;

    /** Whether the open transaction has written. */
    private boolean hasWritten;

    /** Whether one of those writes may have changed a row. */
    private boolean hasChanged;

    private TracedConnection(Connection real) {
        this.real = real;
    }

    public static Connection of(Connection real) {
        return (Connection) new TracedConnection(real).proxy(Connection.class, real, "");
    }

    private Object proxy(Class<?> type, Object target, String preparedSql) {
        return Proxy.newProxyInstance(
                TracedConnection.class.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) -> method.getName().equals("equals")
                        ? isSame(self, arguments[0])
                        : intercept(new Invocation(target, method, arguments), preparedSql));
    }

    @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
    private static boolean isSame(Object proxy, Object other) {
        return proxy == other;
    }

    private @Nullable Object intercept(Invocation call, String preparedSql) throws Throwable {
        String name = call.method.getName();
        String sql = call.firstArgument() instanceof String text ? text : preparedSql;
        if (name.startsWith("execute")) {
            boolean writes = name.endsWith("Update")
                    || name.endsWith("Batch")
                    || WRITE.matcher(sql).find();
            if (KeyTables.areUsedBy(sql)) {
                return call.proceed(); // only some replays allocate a range, so it would shift their statements
            }
            boolean commits = writes && real.getAutoCommit();
            hasWritten |= writes && !commits;
            return execute(call, sql.isEmpty() ? "batch" : sql, writes, commits);
        }
        boolean isCommit =
                name.equals("commit") || (name.equals("setAutoCommit") && Boolean.TRUE.equals(call.firstArgument()));
        if (isCommit && hasWritten) {
            hasWritten = false;
            return execute(call, COMMIT, /* writes= */ false, /* commits= */ true);
        } else if (name.equals("rollback") && call.firstArgument() == null && hasWritten) {
            hasWritten = false;
            return execute(call, ROLLBACK, /* writes= */ false, /* commits= */ false);
        }
        Object result = call.proceed();
        Class<?> type = call.method.getReturnType();
        return result != null && Statement.class.isAssignableFrom(type) ? proxy(type, result, sql) : result;
    }

    private @Nullable Object execute(Invocation call, String sql, boolean writes, boolean commits) throws Throwable {
        Tracer tracer = Execution.current();
        if (tracer == null) {
            tracer = Background.ofCurrentThread();
        }
        if (tracer == null || IS_IN_STATEMENT.get()) {
            return call.proceed();
        }
        IS_IN_STATEMENT.set(true);
        try {
            return trace(call, new Tracer.Step(this, sql, writes, commits), tracer);
        } finally {
            IS_IN_STATEMENT.remove();
        }
    }

    private @Nullable Object trace(Invocation call, Tracer.Step step, Tracer tracer) throws Throwable {
        boolean fails = tracer.before(step);
        long startNanos = Tracer.nextNanos();
        Object result;
        try {
            if (fails) {
                rollBack();
                throw connectionReset();
            }
            result = call.proceed();
        } catch (Throwable e) {
            OptionalLong rows = step.writes() ? OptionalLong.of(0) : OptionalLong.empty();
            tracer.after(step, new Tracer.Outcome(Tracer.nextNanos(), false, false, rows, fails ? "" : e.toString()));
            throw e;
        }
        boolean countsRows = step.writes() && !CALL.matcher(step.sql()).lookingAt();
        OptionalLong rows = countsRows ? changedRowsOf(call, result) : OptionalLong.empty();
        hasChanged |= step.writes() && rows.orElse(1) > 0;
        boolean commitsChange = step.commits() && hasChanged;
        boolean releasesLocks = step.sql().equals(COMMIT) || step.sql().equals(ROLLBACK);
        hasChanged &= !step.commits() && !releasesLocks;
        // A statement that has waited for a lock takes effect after the commit that has released that lock.
        long nanos = releasesLocks ? startNanos : Tracer.nextNanos();
        if (tracer.after(step, new Tracer.Outcome(nanos, step.commits(), commitsChange, rows, ""))) {
            throw connectionReset();
        }
        return result;
    }

    /** The method {@code execute} only says whether there is a result set, and a driver may not know the numbers of a batch. */
    private static OptionalLong changedRowsOf(Invocation call, @Nullable Object result) {
        long[] counts = {-1};
        if (result instanceof Number count) {
            counts = new long[] {count.longValue()};
        } else if (result instanceof int[] batch) {
            counts = IntStream.of(batch).asLongStream().toArray();
        } else if (result instanceof long[] batch) {
            counts = batch;
        } else if (Boolean.FALSE.equals(result) && call.target instanceof Statement statement) {
            try {
                counts = new long[] {statement.getUpdateCount()};
            } catch (SQLException e) {
                return OptionalLong.empty();
            }
        }
        return LongStream.of(counts).anyMatch(count -> count < 0)
                ? OptionalLong.empty()
                : OptionalLong.of(LongStream.of(counts).sum());
    }

    /** A database rolls back the transaction of a connection that it has lost. */
    private void rollBack() throws SQLException {
        if (!real.getAutoCommit()) {
            real.rollback();
        }
        hasWritten = false;
        hasChanged = false;
    }

    private static SQLException connectionReset() {
        return new SQLException("Connection reset (injected by Ariadne)", "08006");
    }

    private static final class Invocation {
        final Method method;
        private final Object target;
        private final Object @Nullable [] arguments;

        Invocation(Object target, Method method, Object @Nullable [] arguments) {
            this.target = target;
            this.method = method;
            this.arguments = arguments;
        }

        @Nullable
        Object firstArgument() {
            return arguments == null ? null : arguments[0];
        }

        @Nullable
        Object proceed() throws Throwable {
            try {
                return method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        }
    }
}
