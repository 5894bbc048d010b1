package dev.ariadne.raft.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.host.DigestQuery.Digests;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.DigestHistory;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.wiring.DigestComparison.Sample;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 compares itself with its peers. A letter stands for a node's data, and a dash for a node without digests. */
class DigestComparisonTest {
    private final List<String> warnings = new ArrayList<>();
    private final Map<Integer, Digests> peers = new TreeMap<>();
    private int queries;
    private final DigestComparison comparison = new DigestComparison(
            (peer, own) -> {
                queries++;
                return Optional.ofNullable(peers.get(peer.port()));
            },
            warnings::add);

    @ParameterizedTest
    @CsvSource({
        "aaa, 123, 0, false", "abb, 123, 2, true", "aab, 123, 1, false", "abc, 123, 2, false", "ab-, 123, 1, false",
        "ab, 12, 1, false", "ab, 2, 1, false", "abb, 23, 2, true", "abb, 12, 2, false", "aabb, 1234, 2, false",
        "abb--, 12345, 2, false", "aabbb, 12345, 3, true"
    })
    void node_stops_only_if_a_majority_of_voters_agrees_on_other_data(
            String data, String voters, int differing, boolean stops) {
        for (int id = 2; id <= data.length(); id++) {
            if (data.charAt(id - 1) != '-') {
                peers.put(id, digests(id, data.charAt(id - 1), 1_000 + 37 * (id - 3)));
            }
        }
        for (int round = 0; round < 2; round++) {
            assertThat(comparison.compareWithAll(sample(data.length(), voters)) != null)
                    .isEqualTo(stops);
            assertThat(comparison.differing()).hasSize(differing);
            assertThat(warnings).hasSize(differing);
        }
    }

    @Test
    void idle_node_does_not_repeat_a_successful_comparison() {
        peers.put(2, digests(2, 'a', 1_000));
        comparison.compareWithAll(sample(2, "12"));
        comparison.compareWithAll(sample(2, "12"));
        assertThat(queries).isOne();
    }

    @Test
    void nodes_of_other_clusters_at_the_addresses_of_members_are_ignored() {
        peers.put(
                2,
                new Digests(
                        new Identity(8, NodeId.of(2), 2), digests(2, 'b', 1_000).byIndex()));
        peers.put(
                3,
                new Digests(
                        new Identity(7, NodeId.of(3), 99),
                        digests(3, 'b', 1_000).byIndex()));
        assertThat(comparison.compareWithAll(sample(3, "123"))).isNull();
        assertThat(warnings).isEmpty();
    }

    @Test
    void difference_lasts_until_the_member_agrees_or_is_removed() {
        Sample own = sample(3, "123");
        comparison.compare(own, digests(2, 'b', 1_000));
        comparison.compare(own, digests(3, 'c', 1_000));
        comparison.compare(own, digests(2, 'a', 600));
        assertThat(comparison.differing()).hasSize(2);

        comparison.compare(own, digests(2, 'a', 1_000));
        assertThat(comparison.differing()).containsExactly(NodeId.of(3));
        comparison.compareWithAll(sample(2, "12"));
        assertThat(comparison.differing()).isEmpty();
    }

    @Test
    void restored_snapshot_replaces_the_earlier_digests() {
        DigestHistory history = new DigestHistory();
        history.applied(4, 1);
        history.restored(7, 2);
        assertThat(history.byIndex()).isEqualTo(Map.of(7L, 2L));
    }

    /** The peers have the same other digest from entry 901 on. Each has an origin, and an index at which it saw agreement. */
    @ParameterizedTest
    @CsvSource({
        "0:0 0:0, true",
        "0:0 950:0, false",
        "950:0 950:0, false",
        "0:0 950:900, false",
        "800:0 890:0, true",
        "900:900 900:900, true",
        "0:900 900:0, true",
        "0:0 0:0 950:0 960:0, false",
        "0:0 0:0 0:0 950:0, true",
        "0:0 910:0 920:0 950:930, false"
    })
    void peer_votes_only_if_it_has_applied_the_differing_entries_itself(String lineages, boolean stops) {
        for (String lineage : lineages.split(" ", -1)) {
            int id = peers.size() + 2;
            String[] numbers = lineage.split(":", -1);
            peers.put(id, diverged(id, Long.parseLong(numbers[0]), Long.parseLong(numbers[1])));
        }
        Sample own = sample(peers.size() + 1, "12345");
        assertThat(comparison.compareWithAll(own) != null).isEqualTo(stops);
        assertThat(comparison.differing()).hasSize(peers.size());
    }

    @Test
    void peer_keeps_its_vote_after_a_restart_from_its_own_snapshot() {
        peers.put(2, diverged(2, 0, 0));
        assertThat(comparison.compareWithAll(sample(3, "123"))).isNull();

        peers.put(2, diverged(2, 980, 0));
        peers.put(3, diverged(3, 0, 0));
        assertThat(comparison.compareWithAll(sample(3, "123"))).contains("the nodes [2, 3]");
    }

    @Test
    void peer_loses_its_vote_when_it_installs_a_snapshot() {
        comparison.compare(sample(3, "123"), digests(2, 'a', 900));
        peers.put(2, diverged(2, 980, 900));
        peers.put(3, diverged(3, 0, 0));
        assertThat(comparison.compareWithAll(sample(3, "123"))).isNull();
    }

    @Test
    void response_reminds_a_restarted_peer_of_the_last_agreement() {
        comparison.respond(sample(3, "123"), digests(2, 'a', 1_000));
        assertThat(comparison.respond(sample(3, "123"), digests(2, 'b', 1_000)).agreed())
                .isEqualTo(1_000);
    }

    @ParameterizedTest
    @CsvSource({"a, PASSED", "a--, PASSED", "aa-, PASSED", "aba, PASSED", "ab, FAILED", "ab-, FAILED", "abc, FAILED"})
    void check_fails_only_if_a_member_differs_and_none_agrees(String data, DigestCheck expected) {
        for (int id = 2; id <= data.length(); id++) {
            if (data.charAt(id - 1) != '-') {
                peers.put(id, digests(id, data.charAt(id - 1), 1_000));
            }
        }
        Sample own = sample(data.length(), "123");
        comparison.compareWithAll(own);
        assertThat(comparison.check()).isEqualTo(DigestCheck.PENDING);

        comparison.caughtUp(1_000, null);
        comparison.compareWithAll(own);
        assertThat(comparison.check()).isEqualTo(expected);
    }

    @Test
    void ready_node_is_not_ready_while_a_majority_without_independent_votes_differs() {
        comparison.caughtUp(800, NodeId.of(2));
        comparison.compare(sample(3, "123"), digests(2, 'a', 900));
        assertThat(comparison.check()).isEqualTo(DigestCheck.PASSED);

        peers.put(2, diverged(2, 950, 0));
        peers.put(3, diverged(3, 950, 0));
        assertThat(comparison.compareWithAll(sample(3, "123"))).isNull();
        assertThat(comparison.check()).isEqualTo(DigestCheck.OUTVOTED);

        peers.remove(3);
        comparison.compareWithAll(sample(3, "123"));
        assertThat(comparison.check()).as("node 3 has sent no digests").isEqualTo(DigestCheck.OUTVOTED);

        comparison.compareWithAll(sample(2, "12"));
        assertThat(comparison.check()).as("node 3 was removed").isEqualTo(DigestCheck.PASSED);
    }

    @Test
    void agreement_of_another_wrong_node_does_not_pass_the_check_before_the_voters_have_responded() {
        comparison.caughtUp(1_000, NodeId.of(2));
        comparison.respond(sample(4, "23"), digests(4, 'a', 1_000));
        assertThat(comparison.check()).isEqualTo(DigestCheck.PENDING);

        peers.put(2, diverged(2, 950, 0));
        peers.put(3, diverged(3, 950, 0));
        assertThat(comparison.compareWithAll(sample(4, "23"))).isNull();
        assertThat(comparison.check()).isEqualTo(DigestCheck.OUTVOTED);
    }

    @Test
    void member_that_is_too_busy_to_respond_does_not_count_as_a_member_without_digests() {
        DigestComparison busy = new DigestComparison(
                (peer, own) -> {
                    throw new IOException(peer.port() == 2 ? new EOFException() : new ConnectException());
                },
                warnings::add);
        busy.caughtUp(1_000, NodeId.of(2));
        busy.compareWithAll(sample(3, "123"));
        assertThat(busy.check()).isEqualTo(DigestCheck.PENDING);
    }

    @Test
    void lagging_member_does_not_confirm_the_data() {
        peers.put(2, digests(2, 'a', 600));
        peers.put(3, digests(3, 'b', 1_000));
        comparison.caughtUp(1_000, null);
        comparison.compareWithAll(sample(3, "123"));
        assertThat(comparison.check()).isEqualTo(DigestCheck.FAILED);
    }

    @Test
    void agreement_before_the_node_has_caught_up_does_not_confirm_the_data() {
        peers.put(2, diverged(2, 0, 0));
        Sample own = sample(2, "12");
        comparison.respond(new Sample(digests(1, 'a', 600), own.membership()), peers.get(2));
        comparison.caughtUp(1_000, null);
        comparison.compareWithAll(own);
        assertThat(comparison.check()).isEqualTo(DigestCheck.FAILED);
    }

    @Test
    void member_that_is_ahead_confirms_the_data_at_an_earlier_common_index() {
        peers.put(2, digests(2, 'a', 1_100));
        comparison.caughtUp(1_000, null);
        comparison.compareWithAll(sample(2, "12"));
        assertThat(comparison.check()).isEqualTo(DigestCheck.PASSED);
    }

    @Test
    void check_waits_while_a_majority_is_down() {
        DigestComparison alone = new DigestComparison(
                (peer, own) -> {
                    throw new IOException(peer.port() == 2 ? new ConnectException() : new SocketTimeoutException());
                },
                warnings::add);
        alone.caughtUp(1_000, NodeId.of(3));
        alone.compareWithAll(sample(3, "123"));
        assertThat(alone.check()).isEqualTo(DigestCheck.PENDING);
    }

    @Test
    void check_waits_for_a_common_index_with_a_member_that_is_ahead() {
        peers.put(2, digests(2, 'b', 5_000));
        comparison.caughtUp(1_000, null);
        comparison.compareWithAll(sample(2, "12"));
        assertThat(comparison.check()).isEqualTo(DigestCheck.PENDING);
    }

    @Test
    void check_queries_the_leader_first_and_waits_while_a_majority_times_out() {
        List<Integer> queried = new ArrayList<>();
        DigestComparison overloaded = new DigestComparison(
                (peer, own) -> {
                    queried.add(peer.port());
                    throw new IOException(new SocketTimeoutException());
                },
                warnings::add);
        overloaded.caughtUp(1_000, NodeId.of(3));
        overloaded.compareWithAll(sample(3, "123"));
        assertThat(queried).containsExactly(3, 2);
        assertThat(overloaded.check()).isEqualTo(DigestCheck.PENDING);
    }

    private static Digests diverged(int id, long origin, long agreed) {
        DigestHistory history = new DigestHistory();
        LongStream.rangeClosed(Math.max(origin, 1), 1_000)
                .forEach(index -> history.applied(index, index * (index > 900 ? 'b' : 'a')));
        return new Digests(new Identity(7, NodeId.of(id), id), history.byIndex(), origin, agreed);
    }

    private static Digests digests(int id, char data, long applied) {
        DigestHistory history = new DigestHistory();
        LongStream.rangeClosed(1, applied).forEach(index -> history.applied(index, index * data));
        return new Digests(new Identity(7, NodeId.of(id), id), history.byIndex());
    }

    private static Sample sample(int members, String voters) {
        AddressBook book = AddressBook.EMPTY;
        List<NodeId> voting = new ArrayList<>();
        List<NodeId> learners = new ArrayList<>();
        for (int id = 1; id <= members; id++) {
            book = book.with(NodeId.of(id), new Contact("node:" + id, id));
            (voters.contains(Integer.toString(id)) ? voting : learners).add(NodeId.of(id));
        }
        Configuration configuration = new Configuration(voting, List.of(), learners, List.of(), false);
        return new Sample(digests(1, 'a', 1_000), new Snapshot(new EntryId(1, 1_000), configuration, book));
    }
}
