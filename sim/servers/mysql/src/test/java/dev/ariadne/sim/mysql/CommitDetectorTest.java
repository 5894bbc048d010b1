package dev.ariadne.sim.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class CommitDetectorTest {
    private final Triggers triggers = new Triggers();
    private final CommitDetector detector = new CommitDetector(triggers);

    /** The response reports no affected rows. */
    private boolean commits(String sql, boolean leavesTransactionOpen) {
        Response response = new Response(0, false);
        response.isInTransaction = leavesTransactionOpen;
        detector.request(sql);
        detector.response(response);
        return detector.mayHaveCommitted();
    }

    @Test
    void routines_and_schema_changes_commit_without_affected_rows() {
        Predicate<String> commits = sql -> commits(sql, false);
        assertThat(commits)
                .accepts("/* job */ CALL pay", "select `pay`(id) from orders", "do pay(1)", "set @id = pay(1)")
                .accepts("# job\ntruncate orders", "select 1; drop table orders", "/*!50000 alter table t force */")
                .rejects("select count(*), 'it\\'s pay(1)' from orders")
                .rejects("set autocommit = 1", "commit", "select '" + "\\'x".repeat(50_000) + "'");
    }

    @Test
    void trigger_may_write_although_its_statement_affects_no_rows() {
        Predicate<String> commits = sql -> commits(sql, false);
        assertThat(commits).rejects("insert ignore into app.t (id) values (1)", "update t set trigger_name = n");

        new CommitDetector(triggers)
                .request("/*!50003 CREATE*/ /*!50003 TRIGGER a before insert on t for each row call b */");
        assertThat(commits)
                .accepts("insert ignore into app.t (id) values (1)", "update t set n = n")
                .accepts("with old as (select 1) update t, old set n = n")
                .rejects("with old as (select 1) select * from t for update");
    }

    @Test
    void function_commits_with_its_transaction_but_a_procedure_can_commit_earlier() {
        assertThat(commits("select pay(1)", true)).isFalse();
        assertThat(commits("commit", false)).isTrue();
        assertThat(commits("begin", true)).isFalse();
        assertThat(commits("call pay(1)", true)).isTrue();
        assertThat(commits("commit and chain", true)).isTrue();
    }
}
