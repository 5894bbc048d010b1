package dev.ariadne.scenarios.production;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.Response;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class OperatorOraclesTest {
    private static final MemberList.Listed VOTER = new MemberList.Listed("n2:9021", true);
    private static final MemberList.Listed MOVED = new MemberList.Listed("n2:9020", true);

    private static AdminRequest request(AdminRequest.Verb verb) {
        return new AdminRequest(verb, 2, MOVED.address());
    }

    private static Response response(int status, String body) {
        return new Response(status, 0, Bytes.utf8(body));
    }

    @Test
    void successful_request_explains_only_its_own_effect() {
        assertThat(request(AdminRequest.Verb.MOVE).explains(VOTER, MOVED)).isTrue();
        assertThat(request(AdminRequest.Verb.MOVE).explains(VOTER, VOTER)).isFalse();
        assertThat(request(AdminRequest.Verb.ADD).explains(VOTER, MOVED)).isFalse();
        assertThat(request(AdminRequest.Verb.ADD).explains(null, MOVED)).isFalse();
        assertThat(request(AdminRequest.Verb.REMOVE).explains(VOTER, VOTER)).isFalse();
        assertThat(request(AdminRequest.Verb.LEAD).explains(null, null)).isFalse();
    }

    @Test
    void rejection_needs_a_next_step() {
        assertThat(AdminRequest.namesNextStep(response(404, "node 9 is not a member")))
                .isFalse();
        assertThat(AdminRequest.namesNextStep(response(404, "node 9 is not a member; check the ID")))
                .isTrue();
    }

    @Test
    void handover_may_delay_neither_the_clients_nor_a_new_node() {
        Duration usual = Duration.ofSeconds(3);
        Duration longer = Duration.ofSeconds(5);
        var reference = new HandoverComparison.Service(usual, usual);

        assertThat(new HandoverComparison.Service(usual, usual).isAsGoodAs(reference))
                .isTrue();
        assertThat(new HandoverComparison.Service(longer, usual).isAsGoodAs(reference))
                .isFalse();
        assertThat(new HandoverComparison.Service(usual, longer).isAsGoodAs(reference))
                .isFalse();
    }

    @Test
    void applied_index_must_not_go_back_even_after_a_restore() {
        ReportedState first =
                ReportedState.of(Metrics.of(response(200, "ariadne_raft_applied_index 1.099511627869E12")));
        ReportedState next = ReportedState.of(Metrics.of(response(200, "ariadne_raft_applied_index 1099511627870")));

        assertThat(next.mayFollow(first)).isTrue();
        assertThat(first.mayFollow(next)).isFalse();
    }
}
