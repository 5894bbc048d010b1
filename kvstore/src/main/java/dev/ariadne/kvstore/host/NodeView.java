package dev.ariadne.kvstore.host;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.ariadne.kvstore.internal.http.Membership;
import dev.ariadne.kvstore.internal.metrics.NodeSample;
import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.kvstore.server.MemberQuotas;
import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.wiring.DiskSpace;
import dev.ariadne.raft.wiring.NodeHost;
import dev.ariadne.raft.wiring.RaftSample;
import java.util.Map;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Builds status reports from a node's state. Only the node loop may use this class. */
final class NodeView {
    /** The number of entries at the end of the log whose terms the status lists. */
    private static final int TERMS_MAX = 32;

    private final KvServer server;
    private final NodeHost host;

    /** The number of messages dropped because the sender was not a recognized member. */
    private long strangersMessages;

    NodeView(KvServer server, NodeHost host) {
        this.server = server;
        this.host = host;
    }

    void droppedMessageFromNonMember() {
        strangersMessages++;
    }

    /** Returns the members and the leader, or null if there are no members yet. */
    @Nullable
    Membership members() {
        RaftNode node = server.node();
        return node.configuration().members().isEmpty()
                ? null
                : new Membership(node.configuration(), node.addresses(), node.isLeaderSilent() ? null : node.leader());
    }

    NodeSample sample() {
        KvServer.Inspection inspection = server.inspect();
        return new NodeSample(
                raftSample(),
                inspection.state().map().size(),
                inspection.state().sessions().size(),
                inspection.waiting(),
                server.waitingReads(),
                server.waitingWatches(),
                host.loop().queued(),
                server.storedBytes(),
                server.quotas().smallest().bytes(),
                server.rejectedWrites());
    }

    private RaftSample raftSample() {
        return RaftSample.of(server.node(), server.failure(), host, strangersMessages);
    }

    JsonObject status() {
        RaftNode node = server.node();
        RaftSample sample = raftSample();
        Status status = sample.status();
        NodeId leader = status.leader();

        JsonObject json = new JsonObject();
        json.addProperty("id", status.id().value());
        json.addProperty("role", status.role().toString());
        json.addProperty("term", status.hardState().term());
        json.addProperty("leader", leader == null ? null : leader.value());
        json.addProperty("commit", status.hardState().commit());
        json.addProperty("applied", status.applied());
        json.addProperty("diskFull", sample.diskFull());
        json.add("dropped", counts(sample.dropped()));
        json.add("log", log(node, status));
        json.addProperty("diskHung", node.isDiskHung());
        json.add("store", store());
        json.addProperty("caughtUp", sample.caughtUp());
        json.addProperty("leaderCommit", sample.leaderCommit());
        json.add("disk", disk(sample.space()));
        json.add("abandoned", counts(sample.abandonedByName()));
        json.addProperty("format", sample.data().format());
        json.addProperty("formatHeld", sample.data().formatHeld());
        JsonArray differing = new JsonArray();
        sample.data().differing().forEach(member -> differing.add(member.value()));
        json.add("differingMembers", differing);
        return json;
    }

    private static JsonObject counts(Map<String, Long> counts) {
        JsonObject json = new JsonObject();
        counts.forEach(json::addProperty);
        return json;
    }

    private static JsonObject disk(DiskSpace space) {
        JsonObject json = new JsonObject();
        json.addProperty("free", space.freeBytes());
        json.addProperty("needed", space.neededBytes());
        json.addProperty("low", space.isLow());
        return json;
    }

    private JsonObject store() {
        MemberQuotas.Quota quota = server.quotas().smallest();
        JsonObject json = new JsonObject();
        json.addProperty("bytes", server.storedBytes());
        json.addProperty("quota", quota.bytes());
        json.addProperty("quotaNode", quota.member().value());
        json.addProperty("rejected", server.rejectedWrites());
        return json;
    }

    private static JsonObject log(RaftNode node, Status status) {
        long last = status.last().index();
        JsonArray terms = new JsonArray();
        LongStream.rangeClosed(Math.max(status.firstIndex(), last - TERMS_MAX + 1), last)
                .forEach(index -> terms.add(node.termAt(index)));
        JsonObject json = new JsonObject();
        json.addProperty("first", status.firstIndex());
        json.addProperty("last", last);
        json.addProperty("snapshot", node.snapshotIndex());
        json.add("terms", terms);
        return json;
    }
}
