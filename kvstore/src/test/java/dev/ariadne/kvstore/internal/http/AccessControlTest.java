package dev.ariadne.kvstore.internal.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.kvstore.internal.http.AccessControl.AccessLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rights that credentials grant, and the errors for insufficient credentials. */
class AccessControlTest {
    private static final String USER = "0123456789abcdef-user";
    private static final String NEXT = "0123456789abcdef-next";
    private static final String ADMIN = "0123456789abcdef-admin";

    @TempDir
    Path directory;

    private Tokens users;
    private Tokens administrators;

    @BeforeEach
    void write() throws IOException {
        users = tokens("users", USER + "\n" + NEXT + "\n");
        administrators = tokens("administrators", ADMIN + "\n");
    }

    @Test
    void every_client_has_all_rights_if_no_credentials_are_configured() {
        AccessControl open = new AccessControl(Tokens.NONE, Tokens.NONE, false, true);
        assertThat(open.right(null, List.of())).isEqualTo(AccessLevel.ADMINISTER);
        assertThat(open.right("Bearer anything-at-all-is-good", List.of())).isEqualTo(AccessLevel.ADMINISTER);
    }

    @Test
    void token_grants_its_right() {
        AccessControl access = new AccessControl(users, administrators, false, true);
        assertThat(access.right(null, List.of())).isEqualTo(AccessLevel.NOTHING);
        assertThat(access.right("Bearer " + USER, List.of())).isEqualTo(AccessLevel.USE);
        assertThat(access.right("bearer  " + NEXT + " ", List.of())).isEqualTo(AccessLevel.USE);
        assertThat(access.right("Bearer " + ADMIN, List.of())).isEqualTo(AccessLevel.ADMINISTER);
        for (String wrong : List.of("Bearer " + USER + "x", "Bearer ", "Basic " + USER, USER, "", "Bearer")) {
            assertThat(access.right(wrong, List.of())).as(wrong).isEqualTo(AccessLevel.NOTHING);
        }
        for (int i = 0; i < 3_000; i++) {
            assertThat(access.right("Bearer " + USER + i, List.of())).isEqualTo(AccessLevel.NOTHING);
        }
    }

    @Test
    void client_token_grants_all_rights_if_there_are_no_admin_tokens() {
        AccessControl access = new AccessControl(users, Tokens.NONE, false, true);
        assertThat(access.right("Bearer " + USER, List.of())).isEqualTo(AccessLevel.ADMINISTER);
        assertThat(access.right("Bearer " + ADMIN, List.of())).isEqualTo(AccessLevel.NOTHING);
    }

    @Test
    void clients_need_no_token_if_only_admin_tokens_are_configured() {
        AccessControl access = new AccessControl(Tokens.NONE, administrators, false, true);
        assertThat(access.right(null, List.of())).isEqualTo(AccessLevel.USE);
        assertThat(access.right("Bearer " + USER, List.of())).isEqualTo(AccessLevel.USE);
        assertThat(access.right("Bearer " + ADMIN, List.of())).isEqualTo(AccessLevel.ADMINISTER);
    }

    @Test
    void certificate_grants_a_right_based_on_its_names() {
        AccessControl access = new AccessControl(Tokens.NONE, Tokens.NONE, true, false);
        assertThat(access.right(null, List.of())).isEqualTo(AccessLevel.NOTHING);
        assertThat(access.right(null, List.of("alice"))).isEqualTo(AccessLevel.USE);
        assertThat(access.right(null, List.of("node-", "administrator", "node-x")))
                .isEqualTo(AccessLevel.USE);
        assertThat(access.right(null, List.of("alice", "admin"))).isEqualTo(AccessLevel.ADMINISTER);
        assertThat(access.right(null, List.of("localhost", "node-2"))).isEqualTo(AccessLevel.ADMINISTER);
        AccessControl both = new AccessControl(users, administrators, true, false);
        assertThat(both.right("Bearer " + ADMIN, List.of("alice"))).isEqualTo(AccessLevel.ADMINISTER);
        assertThat(both.right("Bearer " + USER, List.of("admin"))).isEqualTo(AccessLevel.ADMINISTER);
    }

    @Test
    void each_route_requires_its_right() {
        needs(AccessLevel.NOTHING, "GET /health", "GET /ready", "HEAD /health", "GET /ready?verbose", "GET /metrics");
        needs(
                AccessLevel.USE,
                "GET /key",
                "PUT /key",
                "PUT /health",
                "GET /healthy",
                "GET /v1/kv/key",
                "PUT /v1/kv/key",
                "DELETE /v1/kv/key",
                "GET /v1/members",
                "GET /v1/status",
                "GET /v1/watch",
                "POST /v1/sessions",
                "POST /v1/rpc",
                "POST /v1/batch",
                "GET /v1/nothing");
        needs(
                AccessLevel.ADMINISTER,
                "POST /4",
                "DELETE /4",
                "POST /key",
                "PATCH /key",
                "PUT /v1/members/4",
                "PUT /v1/members/4?learner",
                "DELETE /v1/members/4",
                "POST /v1/members/4/lead",
                "GET /v1/snapshot");
        AccessControl elsewhere = new AccessControl(users, administrators, false, false);
        assertThat(elsewhere.objection("GET", "/metrics", null, AccessLevel.NOTHING))
                .isNotNull();
        assertThat(elsewhere.objection("GET", "/health", null, AccessLevel.NOTHING))
                .isNull();
    }

    private void needs(AccessLevel least, String... requests) {
        AccessControl access = new AccessControl(users, administrators, false, true);
        for (String request : requests) {
            String[] parts = request.split(" ", -1);
            for (AccessLevel right : AccessLevel.values()) {
                ApiResponse objection = access.objection(parts[0], parts[1], null, right);
                assertThat(objection == null).as("%s with %s", request, right).isEqualTo(right.compareTo(least) >= 0);
            }
        }
    }

    @Test
    void error_names_the_required_credentials() {
        AccessControl access = new AccessControl(users, administrators, false, true);
        says(
                access.objection("GET", "/key", null, AccessLevel.NOTHING),
                "401 a token is required: Authorization: Bearer TOKEN");
        ApiResponse wrong = access.objection("GET", "/key", "Bearer wrong", AccessLevel.NOTHING);
        says(wrong, "401 invalid bearer token");
        assertThat(wrong.headers())
                .isEqualTo(Map.of("WWW-Authenticate", "Bearer realm=\"ariadne\", error=\"invalid_token\""));
        says(
                access.objection("POST", "/4", "Bearer " + USER, AccessLevel.USE),
                "403 this request requires an administrator's token or certificate");
    }

    private static void says(ApiResponse answer, String expected) {
        assertThat(answer.status() + " " + answer.body().toUtf8().strip()).isEqualTo(expected);
    }

    @Test
    void token_file_without_valid_tokens_is_rejected() {
        refuses("", " contains no token");
        refuses("\n \n", " contains no token");
        refuses("short\n", " contains an invalid token");
        refuses(USER + "\nwith a blank inside it\n", " contains an invalid token");
        refuses(USER + "\n\u00e4\u00f6\u00fc0123456789abcdef\n", " contains an invalid token");
        assertThatThrownBy(() -> Tokens.read(directory.resolve("none")))
                .isInstanceOf(IOException.class)
                .hasMessage("cannot read " + directory.resolve("none") + ": there is no such file");
    }

    private void refuses(String contents, String message) {
        assertThatThrownBy(() -> tokens("refused", contents))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(directory.resolve("refused") + message)
                .satisfies(e -> assertThat(e.getMessage()).hasLineCount(1).doesNotContain("0123456789abcdef"));
    }

    private Tokens tokens(String name, String contents) throws IOException {
        return Tokens.read(Files.writeString(directory.resolve(name), contents));
    }
}
