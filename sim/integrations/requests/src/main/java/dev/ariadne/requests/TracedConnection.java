package dev.ariadne.requests;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reports the statements and the commits of a connection to the current thread's {@link Execution}. */
public final class TracedConnection {
    /** A write can be nested in a query, for example to return a generated key. */
    private static final Pattern WRITE = Pattern.compile(
            "(?i)\\b(insert|merge|replace)\\s+(\\w+\\s+)?into\\b|\\bdelete\\s+(\\w+\\s+)?from\\b|\\bupdate\\s+\\S+(\\s+\\S+){0,2}\\s+set\\b|^\\W*call\\b");

    private static final AtomicLong BACKGROUND_WRITES = new AtomicLong();

    private final Connection real;

    /** Whether the open transaction has written. */
    private boolean hasWritten;

    private TracedConnection(Connection real) {
        this.real = real;
    }

    public static Connection of(Connection real) {
        return (Connection) new TracedConnection(real).proxy(Connection.class, real, "");
    }

    /** Returns a number that grows whenever a thread writes or commits outside a request. */
    static long backgroundWrites() {
        return BACKGROUND_WRITES.get();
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
            boolean commits = writes && real.getAutoCommit();
            hasWritten |= writes && !commits;
            return execute(call, sql.isEmpty() ? "batch" : sql, writes, commits);
        }
        boolean isCommit =
                name.equals("commit") || (name.equals("setAutoCommit") && Boolean.TRUE.equals(call.firstArgument()));
        if (isCommit && hasWritten) {
            hasWritten = false;
            return execute(call, "commit", /* writes= */ false, /* commits= */ true);
        } else if (name.equals("rollback") && call.firstArgument() == null && hasWritten) {
            hasWritten = false;
            return execute(call, "rollback", /* writes= */ false, /* commits= */ false);
        }
        Object result = call.proceed();
        Class<?> type = call.method.getReturnType();
        return result != null && Statement.class.isAssignableFrom(type) ? proxy(type, result, sql) : result;
    }

    private @Nullable Object execute(Invocation call, String sql, boolean writes, boolean commits) throws Throwable {
        Execution execution = Execution.current();
        if (execution == null) {
            BACKGROUND_WRITES.addAndGet(writes || commits ? 1 : 0);
            return call.proceed();
        } else if (execution.isInStatement) {
            return call.proceed();
        }
        execution.isInStatement = true;
        try {
            if (execution.before(sql, writes, commits)) {
                throw connectionReset();
            }
            return call.proceed();
        } finally {
            execution.isInStatement = false;
        }
    }

    /** A database rolls back the transaction of a connection that it has lost. */
    private SQLException connectionReset() throws SQLException {
        if (!real.getAutoCommit()) {
            real.rollback();
        }
        hasWritten = false;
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
