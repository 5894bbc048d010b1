package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.client.Outcome.Done;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.FreePorts;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.sim.junit.OnMachine;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests real nodes through their HTTP API. */
@OnMachine
@Tag("rotated")
class KvNodeTest extends KvNodeFixture {
    @Test
    void any_node_serves_everything() throws Exception {
        startThree();
        for (int id = 1; id <= 3; id++) {
            assertThat(ask(id, "PUT", "/key", "v" + id)).isEqualTo("204 ");
            for (int other = 1; other <= 3; other++) {
                assertThat(ask(other, "GET", "/key", "")).isEqualTo("200 v" + id);
            }
            assertThat(ask(id, "PUT", "/v1/kv/%2Fkey?expect=v" + id, "swapped")).isEqualTo("204 ");
            assertThat(ask(id, "PUT", "/v1/kv/%2Fkey?absent", "x")).startsWith("412 ");
            assertThat(ask(id, "DELETE", "/v1/kv/%2Fkey", "")).isEqualTo("204 ");
            assertThat(ask(id, "GET", "/key", "")).isEqualTo("404 there is no such key\n");
            assertThat(ask(id, "GET", "/v1/status", ""))
                    .matches("200 \\{\"id\":" + id
                            + ",\"role\":\"[A-Z]+\",\"term\":\\d+,\"leader\":\\d,\"commit\":\\d+,\"applied\":\\d+,\"diskFull\":false,\"dropped\":\\{\"damaged\":0,\"stale\":\\d+,\"foreign\":0,\"strangers\":0,\"unwritable\":0,\"overflow\":0}"
                            + ",\"log\":\\{\"first\":\\d+,\"last\":\\d+,\"snapshot\":\\d+,\"terms\":\\[[1-9]\\d*(,[1-9]\\d*){0,31}]}"
                            + ",\"diskHung\":false,\"store\":\\{\"bytes\":\\d+,\"quota\":\\d+,\"quotaNode\":\\d,\"rejected\":0}"
                            + ",\"caughtUp\":(true|false),\"leaderCommit\":\\d+,\"disk\":\\{\"free\":\\d+,\"needed\":\\d+,\"low\":false}"
                            + ",\"abandoned\":\\{\"snapshot\":0,\"snapshot_send\":0,\"snapshot_receive\":0,\"leadership_transfer\":0,\"promotion\":0}"
                            + ",\"format\":0,\"formatHeld\":false,\"differingMembers\":\\[]}\n");
        }
    }

    @Test
    void smallest_quota_applies_on_every_node_until_its_member_restarts_with_a_larger_one() throws Exception {
        start(1);
        start(2);
        assertThat(ask(1, "PUT", "/old", "x".repeat(2_000))).isEqualTo("204 ");
        start(new KvNodeConfig(
                3, cluster.get(2), cluster, false, ANY_PORT, data(3), raft, KvNodeConfig.SERVER.withQuotaBytes(1_000)));
        for (int id : nodes.keySet()) {
            eventually(
                    "the quota is known", () -> ask(id, "GET", "/v1/status", "").contains("\"quota\":1000,"));
        }
        for (int id : nodes.keySet()) {
            eventually("a write is rejected", () -> ask(id, "PUT", "/new", "x").startsWith("507 "));
        }
        try (AsyncKvClient client = new AsyncKvClient(patient(), new BatchingCalls(HttpCalls.to(servers())))) {
            eventually(
                    "a batched write is rejected",
                    () -> client.execute(new KvOperation.Put(Bytes.utf8("/new"), Bytes.EMPTY))
                            .join()
                            .equals(new Outcome.Refused(KvReply.Reason.STORE_FULL)));
        }
        assertThat(ask(3, "GET", "/new", "")).startsWith("404 ");
        nodes.remove(3).close();
        start(3);
        eventually("writes resume", () -> ask(1, "PUT", "/new", "x").equals("204 "));
    }

    @Test
    void acknowledged_writes_survive_restarts_and_snapshots() throws Exception {
        startThree();
        for (int i = 0; i < 60; i++) {
            assertThat(ask(1 + i % 3, "PUT", "/key" + i, "v" + i)).isEqualTo("204 ");
        }
        for (int id = 1; id <= 3; id++) {
            nodes.remove(id).close();
            start(id);
            assertThat(ask(id, "GET", "/key" + id, "")).isEqualTo("200 v" + id);
        }
        stop_all();
        startThree();
        for (int i = 0; i < 60; i++) {
            assertThat(ask(1, "GET", "/key" + i, "")).isEqualTo("200 v" + i);
        }
    }

    @Test
    void write_is_not_acknowledged_without_a_majority() throws Exception {
        startThree();
        assertThat(ask(1, "PUT", "/key", "v")).isEqualTo("204 ");
        nodes.remove(2).close();
        nodes.remove(3).close();
        assertThat(ask(1, "PUT", "/key", "w")).matches("50[34] [^\n]+\n");
    }

    @Test
    void a_client_reaches_the_leader_from_anywhere() throws Exception {
        startThree();
        BlockingKvClient client = new BlockingKvClient(patient(), HttpCalls.to(servers()));
        Bytes key = Bytes.utf8("key");
        Done put = (Done) client.execute(new Put(key, Bytes.utf8("v")));
        long revision = ((Result.Written) put.result()).revision();
        assertThat(client.execute(new Get(key))).isEqualTo(new Done(new Result.Value(Bytes.utf8("v"), revision)));
    }

    @Test
    void oversized_body_is_rejected() throws Exception {
        startThree();
        assertThat(ask(1, "PUT", "/key", "x".repeat((1 << 20) + 1)))
                .isEqualTo("413 a value of 1048577 bytes exceeds 1048576\n");
        assertThat(ask(1, "PUT", "/key", "x".repeat(3 << 20))).startsWith("413 the body exceeds ");
        assertThat(ask(1, "PUT", "/v1/kv/key", "x".repeat(3 << 20)))
                .startsWith("413 {\"error\":\"too-large\",\"message\":\"the body exceeds ");
        assertThat(ask(1, "PUT", "/key", "x".repeat(1 << 20))).isEqualTo("204 ");
    }

    @Test
    void port_in_use_is_reported() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Address address = new Address("127.0.0.1", taken.getLocalPort());
            refuses(config(1, List.of(address)), "cannot listen at " + address + " for other nodes: ");
            refuses(config(1, cluster, address), "cannot listen at " + address + " for clients: ");
        }
        start(1);
        nodes.remove(1).close();
        assertThat(data(1)).as("a failed start leaves no lock behind").isDirectory();
    }

    @Test
    void directory_of_another_node_or_cluster_is_rejected() throws Exception {
        startAndStop();
        Files.move(data(1), data(2));
        refuses(config(2, cluster), data(2) + " belongs to node 1, not 2");
        Files.move(data(2), data(1));
        List<Address> elsewhere = FreePorts.addresses(1);
        refuses(
                config(1, elsewhere),
                data(1) + " belongs to node 1 of a cluster with different addresses than " + elsewhere + ": " + cluster
                        + ". If this is the wrong directory, select another with --data. If the node has moved,");
    }

    @Test
    void directory_in_use_is_rejected() throws Exception {
        start(1);
        refuses(config(1, List.of(ANY_PORT)), "cannot open directory " + data(1) + ": it is in use");
    }

    @Test
    void corrupt_log_is_rejected() throws Exception {
        startAndStop();
        Path log = data(1).resolve("wal-0000000000000001");
        byte[] bytes = Files.readAllBytes(log);
        bytes[30] ^= 1;
        Files.write(log, bytes);
        refuses(config(1, cluster), data(1) + " is damaged: wal-0000000000000001: ");
    }

    @Test
    void a_node_that_lost_its_log_is_not_formatted_again() throws Exception {
        startThree();
        assertThat(ask(1, "PUT", "/key", "v")).isEqualTo("204 ");
        nodes.remove(1).close();
        try (DirectoryStream<Path> visible = Files.newDirectoryStream(data(1), "[!.]*")) {
            for (Path file : visible) {
                Files.delete(file);
            }
        }
        refuses(config(1, cluster), data(1) + " belongs to a node that has lost its log");
    }
}
