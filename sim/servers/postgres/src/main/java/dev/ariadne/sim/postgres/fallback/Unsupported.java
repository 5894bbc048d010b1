package dev.ariadne.sim.postgres.fallback;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.linux.host.ServerException;
import dev.ariadne.sim.postgres.common.SqlToken;
import dev.ariadne.sim.postgres.common.Statement;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognizes requests that would leave the simulation. {@code gate.c} also intercepts new processes, connections and signals inside the server. */
public final class Unsupported {
    private static final Set<String> FILE_FUNCTIONS = Set.of(
            "pg_read_file",
            "pg_read_binary_file",
            "pg_stat_file",
            "pg_ls_dir",
            "pg_ls_logdir",
            "pg_ls_waldir",
            "pg_ls_tmpdir",
            "lo_import",
            "lo_export");

    private static final Set<String> BACKGROUND_VIEWS =
            Set.of("pg_stat_bgwriter", "pg_stat_checkpointer", "pg_stat_io", "pg_stat_wal");

    /** Selects the few statements that are worth splitting into tokens. */
    private static final Pattern CANDIDATE = Pattern.compile("(?i)pg_|lo_|copy");

    private static final Pattern BACKGROUND_WAIT = Pattern.compile("(?i)ProcSignalBarrier|BgWorker.*|SyncRep");

    private Unsupported() {}

    /** Throws if a statement names a feature that is not simulated. */
    public static void check(String serverName, String sql) throws ServerException {
        List<SqlToken> tokens = CANDIDATE.matcher(sql).find() ? SqlToken.split(sql) : List.of();
        boolean isCopy = false;
        for (int i = 0; i < tokens.size(); i++) {
            SqlToken token = tokens.get(i);
            SqlToken next = tokens.get(Math.min(i + 1, tokens.size() - 1));
            isCopy = (i == 0 || tokens.get(i - 1).is(";")) ? token.is("copy") : isCopy;
            String reason = null;
            if (FILE_FUNCTIONS.contains(token.name()) && next.is("(")) {
                reason = "accesses real files with " + token.name();
            } else if (BACKGROUND_VIEWS.contains(token.name())) {
                reason = "reads the statistics of background processes in " + token.name();
            } else if (isCopy && token.depth() == 0 && (token.is("from") || token.is("to")) && next.isLiteral()) {
                reason = "accesses a real file instead of STDIN or STDOUT";
            }
            if (reason != null) {
                throw rejection(serverName, Statement.task(sql), reason);
            }
        }
    }

    static boolean isWaitForOtherProcess(String waitEvent) {
        return BACKGROUND_WAIT.matcher(waitEvent).matches();
    }

    /** @param reason completes the phrase "because it" */
    static ServerException rejection(String serverName, String task, String reason) {
        return new ServerException(
                FailureType.NOT_SIMULATED,
                serverName + " cannot run " + task + ", because it " + reason
                        + ", which is not simulated. Disable this feature in the test.");
    }
}
