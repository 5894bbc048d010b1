package dev.ariadne.kvstore.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.Command.InSession;
import dev.ariadne.kvstore.command.KvOperation.Delete;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.IfRevision;
import dev.ariadne.kvstore.command.KvOperation.IfRevisionIn;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.internal.http.AccessControl.AccessLevel;
import dev.ariadne.raft.log.Bytes;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks {@code If-Match} and {@code If-None-Match} against RFC 9110, §13.2, on a store with one key. */
class ConditionalRequestTest implements EmptyBackend {
    private long revision;
    private int updates;
    private boolean isContended;
    private boolean hasOldMember;

    @Override
    public CompletableFuture<Boolean> raiseFormat() {
        return CompletableFuture.completedFuture(!hasOldMember);
    }

    @Override
    public CompletableFuture<Outcome> execute(Operation operation) {
        revision += isContended ? 1 : 0;
        return CompletableFuture.completedFuture(new Outcome.Done(apply(operation)));
    }

    private Result apply(Operation operation) {
        if (operation instanceof InSession session) {
            return apply(session.update());
        } else if (operation instanceof Get) {
            return new Result.Value(revision == 0 ? null : Bytes.utf8("blue"), revision);
        } else if (operation instanceof IfRevision condition) {
            return condition.revision() == revision ? apply(condition.then()) : new Result.RevisionDiffers(revision);
        } else if (operation instanceof IfRevisionIn condition) {
            assertThat(hasOldMember).isFalse();
            return condition.permits(revision) ? apply(condition.then()) : new Result.RevisionDiffers(revision);
        } else if (operation instanceof Delete && revision == 0) {
            return new Result.Deleted(false);
        }
        updates++;
        return operation instanceof Delete ? new Result.Deleted(true) : new Result.Written(revision + 1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # revision | If-Match | If-None-Match | GET | PUT | DELETE
            7 | *         |           | 200 | 204 | 204
            0 | *         |           | 404 | 412 | 404
            7 | "7"       |           | 200 | 204 | 204
            7 | "6"       |           | 412 | 412 | 412
            7 | "6", "7"  |           | 200 | 204 | 204
            7 | W/"7"     |           | 412 | 412 | 412
            7 | "07","a," |           | 412 | 412 | 412
            0 | "0"       |           | 404 | 412 | 404
            7 |           | *         | 304 | 412 | 412
            0 |           | *         | 404 | 204 | 404
            7 |           | W/"7"     | 304 | 412 | 412
            7 |           | "6", "8"  | 200 | 204 | 204
            0 |           | "7"       | 404 | 204 | 404
            7 | *         | "6"       | 200 | 204 | 204
            7 | "7"       | "7"       | 304 | 412 | 412
            7 | "6"       | "7"       | 412 | 412 | 412
            """)
    void key_routes_evaluate_the_conditions(
            long current, @Nullable String match, @Nullable String noneMatch, int get, int put, int delete) {
        revision = current;
        for (boolean isMixed : new boolean[] {false, true}) {
            hasOldMember = isMixed;
            updates = 0;
            for (String target : new String[] {"/v1/kv/a", "/a"}) {
                assertThat(status("GET", target, match, noneMatch)).isEqualTo(get);
                assertThat(status("PUT", target, match, noneMatch)).isEqualTo(put);
            }
            assertThat(status("DELETE", "/v1/kv/a", match, noneMatch)).isEqualTo(delete);
            assertThat(updates).isEqualTo((put == 204 ? 2 : 0) + (delete == 204 ? 1 : 0));
        }
    }

    @Test
    void session_needs_current_members_for_conditions_that_permit_several_revisions() {
        hasOldMember = true;
        String target = "/v1/kv/a?session=1&sequence=1";
        assertThat(status("PUT", target, null, "*")).isEqualTo(204);
        assertThat(status("PUT", target, "\"7\"", null)).isEqualTo(412);
        assertThat(status("PUT", target, "*", null)).isEqualTo(503);
        assertThat(status("PUT", target, "\"7\", \"8\"", null)).isEqualTo(503);
        hasOldMember = false;
        assertThat(status("PUT", target, "*", null)).isEqualTo(412);
        assertThat(updates).isOne();
    }

    @Test
    void conditions_that_cannot_be_evaluated_are_rejected() {
        assertThat(status("PUT", "/v1/kv/a?absent", null, "*")).isEqualTo(400);
        assertThat(status("POST", "/v1/members/2/lead", "*", null)).isEqualTo(400);
        assertThat(status("DELETE", "/2", "*", null)).isEqualTo(400);
        assertThat(status("GET", "/v1/status", "\"7\"", null)).isEqualTo(412);
        assertThat(updates).isZero();
    }

    @Test
    void contention_fails_an_update_only_while_a_member_is_old() {
        isContended = true;
        hasOldMember = true;
        assertThat(status("PUT", "/v1/kv/a", "*", null)).isEqualTo(503);
        assertThat(updates).isZero();
        hasOldMember = false;
        assertThat(status("PUT", "/v1/kv/a", "*", null)).isEqualTo(204);
    }

    private int status(String method, String target, @Nullable String match, @Nullable String noneMatch) {
        HttpHeaders headers = new DefaultHttpHeaders();
        if (match != null) {
            headers.add("If-Match", match);
        }
        if (noneMatch != null) {
            headers.add("If-None-Match", noneMatch);
        }
        return new HttpApi(this)
                .answer(
                        method,
                        target,
                        TagConditions.of(headers),
                        RpcOptions.DEFAULT,
                        Bytes.EMPTY,
                        AccessLevel.ADMINISTER,
                        new CompletableFuture<>())
                .join()
                .status();
    }
}
