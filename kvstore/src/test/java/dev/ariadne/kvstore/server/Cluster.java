package dev.ariadne.kvstore.server;

import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.ReadOption;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.raft.node.Workers;
import dev.ariadne.raft.storage.Bootstrap;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.storage.MemoryDisk;
import dev.ariadne.raft.storage.WalOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory cluster with a shared clock and 1 ns ticks. Messages and disk writes have no latency unless a test
 * blocks them.
 */
final class Cluster {
    /** Longer than an election takes. */
    static final int READ_NANOS_MAX = 40;

    static final ServerConfig SERVER = new ServerConfig(100, 3, 50, 10 * READ_NANOS_MAX, READ_NANOS_MAX);

    /** One server with its disk and queues. */
    static final class Member implements Workers {
        final NodeId id;
        final MemoryDisk disk = new MemoryDisk();
        final ArrayDeque<Message> inbox = new ArrayDeque<>();
        final ArrayDeque<Runnable> work = new ArrayDeque<>();
        KvServer server;
        RaftNode node;
        boolean isolated;

        /** The quota for the next start. */
        long quotaBytes = ServerConfig.NO_QUOTA;
        /** Whether disk work is blocked. */
        boolean stuck;

        Member(long id) {
            this.id = NodeId.of(id);
        }

        /** Reports a disk call that does not return while the member is stuck. */
        @Override
        public Gauge gauge() {
            return new Gauge() {
                @Override
                public void set(long call) {}

                @Override
                public long get() {
                    return stuck ? 1 : 0;
                }
            };
        }

        boolean hasWork() {
            return !inbox.isEmpty() || (!stuck && !work.isEmpty());
        }

        @Override
        public <J, A> Consumer<J> start(String name, BiConsumer<List<J>, Consumer<A>> batch, Consumer<A> onAnswer) {
            return job -> work.add(() -> batch.accept(List.of(job), onAnswer));
        }
    }

    private final NavigableMap<NodeId, Member> members = new TreeMap<>();
    private final RaftNodeConfig config;
    private long now;
    private long attempts;

    /** All messages that were sent, including the lost ones. */
    final List<Message> sent = new ArrayList<>();

    /** Selects the messages to drop, in addition to those to and from isolated members. */
    Predicate<Message> lost = message -> false;

    private Cluster(int size, RaftNodeConfig config) throws IOException {
        this.config = config;
        AddressBook first = AddressBook.EMPTY;
        for (int i = 1; i <= size; i++) {
            first = first.with(NodeId.of(i), new Contact("member-" + i, 0));
        }
        for (NodeId id : first.contacts().keySet()) {
            add(id, first);
        }
    }

    /** Creates a cluster whose leader confirms every read and does not step down when it is isolated. */
    static Cluster of(int size) {
        return of(size, ReadOption.SAFE);
    }

    static Cluster of(int size, ReadOption reads) {
        return of(size, raft(reads, false));
    }

    /** Creates a cluster whose members declare a stuck disk hung after the given number of ticks. */
    static Cluster withDiskTimeout(int size, int ticks) {
        return of(size, raft(ReadOption.SAFE, false).withDiskTimeout(Duration.ofNanos(ticks)));
    }

    /** Creates a cluster whose followers forward proposals. */
    static Cluster forwarding(int size) {
        return of(size, raft(ReadOption.SAFE, true));
    }

    private static Cluster of(int size, RaftNodeConfig config) {
        try {
            return new Cluster(size, config);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static RaftNodeConfig raft(ReadOption reads, boolean forwards) {
        boolean checkQuorum = reads != ReadOption.SAFE;
        return new RaftNodeConfig(
                1,
                10,
                1,
                false,
                checkQuorum,
                reads,
                0,
                forwards,
                RaftNodeConfig.DEFAULT.limits(),
                20,
                Long.MAX_VALUE,
                5,
                100,
                new WalOptions(1 << 20));
    }

    /** Starts a server that is not a member yet and knows no peers. */
    Member join(long id) throws IOException {
        return add(NodeId.of(id), AddressBook.EMPTY);
    }

    private Member add(NodeId id, AddressBook first) throws IOException {
        Member member = new Member(id.value());
        Bootstrap.format(member.disk, new Identity(1, id, 0), first);
        start(member);
        members.put(id, member);
        return member;
    }

    /** Starts a server from the member's disk, replacing any server that was running. */
    void start(Member member) throws IOException {
        member.work.clear();
        member.inbox.clear();
        member.server = new KvServer(SERVER.withQuotaBytes(member.quotaBytes), machine -> {
            member.node = new RaftNode(
                    config,
                    now,
                    member.disk,
                    member,
                    this::post,
                    machine,
                    new SplittableRandom(member.id.value()),
                    e -> {});
            return member.node;
        });
    }

    long now() {
        return now;
    }

    Member member(long id) {
        return members.get(NodeId.of(id));
    }

    Member otherThan(Member member) {
        return member(member.id.value() == 1 ? 2 : 1);
    }

    /** Returns a leader that all members know, with no messages in flight. */
    Member settledLeader() {
        Member leader = leader();
        run(3);
        return leader;
    }

    /** Runs until a member that is not isolated is the leader. */
    Member leader() {
        for (int i = 0; i < 1000; i++) {
            Member leader = leaderOrNull();
            if (leader != null) {
                return leader;
            }
            run(1);
        }
        throw new AssertionError("no leader");
    }

    @Nullable
    Member leaderOrNull() {
        for (Member member : members.values()) {
            if (!member.isolated && member.node.isLeader()) {
                return member;
            }
        }
        return null;
    }

    /** Sends a request and returns the list that collects its replies. There should eventually be exactly one. */
    List<KvReply> ask(Member member, KvRequest.Body body) {
        List<KvReply> replies = new ArrayList<>();
        member.server.request(now, new KvRequest(new RequestId(1, ++attempts), body), replies::add);
        return replies;
    }

    /** Sends a request that must complete without time passing, and returns its result. */
    Result done(Member member, KvRequest.Body body) {
        List<KvReply> replies = ask(member, body);
        settle();
        return Replies.result(replies);
    }

    /** Opens a session and returns its ID. */
    long session(Member leader) {
        return ((Result.SessionOpened) done(leader, new Command.OpenSession())).session();
    }

    /** Isolates the given member and runs until another member is the leader. */
    Member leaderAfter(Member old) {
        old.isolated = true;
        return leader();
    }

    /** Advances time by the given number of ticks. */
    void run(int ticks) {
        for (int i = 0; i < ticks; i++) {
            now++;
            members.values().forEach(member -> member.server.wake(now));
            settle();
        }
    }

    /** Processes all pending messages and disk work without advancing time. */
    void settle() {
        do {
            members.values().forEach(this::step);
        } while (members.values().stream().anyMatch(Member::hasWork));
    }

    private void step(Member member) {
        for (Message message = member.inbox.poll(); message != null; message = member.inbox.poll()) {
            member.server.receive(now, message);
        }
        member.server.flush();
        while (!member.stuck && !member.work.isEmpty()) {
            member.work.poll().run();
        }
        member.server.flush();
    }

    private void post(Message message) {
        sent.add(message);
        Member to = members.get(message.to());
        if (to != null && !to.isolated && !members.get(message.from()).isolated && !lost.test(message)) {
            to.inbox.add(message);
        }
    }
}
