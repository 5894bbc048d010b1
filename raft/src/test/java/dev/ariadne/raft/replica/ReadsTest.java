package dev.ariadne.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.raft.node.StateMachine;
import dev.ariadne.raft.node.Workers;
import dev.ariadne.raft.storage.Bootstrap;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.storage.MemoryDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests the read rounds of a follower in a cluster of three, in which node 1 leads. */
class ReadsTest {
    private final List<Register> registers = new ArrayList<>();
    private final Deque<Runnable> diskWork = new ArrayDeque<>();
    private final Deque<Message> wire = new ArrayDeque<>();
    private long now;

    /** A node whose state is the last command that it has applied. */
    private final class Register implements StateMachine, Workers {
        final Reads reads = new Reads();
        final Deque<Message> inbox = new ArrayDeque<>();
        final RaftNode node;
        boolean isDelayed;
        String value = "initial";

        Register(NodeId id, AddressBook members) throws IOException {
            MemoryDisk disk = new MemoryDisk();
            Bootstrap.format(disk, new Identity(1, id, 0), members);
            node = new RaftNode(
                    RaftNodeConfig.DEFAULT,
                    now,
                    disk,
                    this,
                    wire::add,
                    this,
                    new SplittableRandom(id.value()),
                    event -> {});
        }

        CompletableFuture<String> read() {
            Requests requests = new Requests(node.id(), 1, Duration.ofMinutes(1), Runnable::run, () -> {}, () -> now);
            CompletableFuture<String> result = requests.add(0, (request, time) -> reads.add(request, () -> value));
            requests.take(1).forEach(start -> start.accept(now));
            reads.startRoundIfDue(now, node);
            settle();
            return result;
        }

        @Override
        public <J, A> Consumer<J> start(String name, BiConsumer<List<J>, Consumer<A>> batch, Consumer<A> onAnswer) {
            return job -> diskWork.add(() -> batch.accept(List.of(job), onAnswer));
        }

        @Override
        public void apply(Entry entry) {
            value = entry.data().isEmpty() ? value : entry.data().toUtf8();
        }

        @Override
        public Iterable<Bytes> snapshot() {
            return List.of(Bytes.utf8(value));
        }

        @Override
        public void restore(long lastIndex, Iterator<Bytes> pieces) {
            value = pieces.next().toUtf8();
        }

        @Override
        public void readable(long read) {
            reads.serve(read);
        }
    }

    @Test
    void read_does_not_use_the_read_index_of_a_round_that_started_before_it() throws IOException {
        startCluster();
        Register leader = registers.get(0);
        Register follower = registers.get(2);
        follower.isDelayed = true;
        CompletableFuture<String> before = follower.read();
        leader.node.propose(now, Bytes.utf8("written"));
        settle();
        assertThat(leader.value).isEqualTo("written");

        CompletableFuture<String> after = follower.read();
        follower.isDelayed = false;
        settle();
        assertThat(before).isCompletedWithValue("initial");
        assertThat(after).as("read that started after the write had completed").isCompletedWithValue("written");
    }

    private void startCluster() throws IOException {
        AddressBook members = AddressBook.EMPTY;
        for (int id = 1; id <= 3; id++) {
            members = members.with(NodeId.of(id), new Contact("node-" + id, 0));
        }
        for (NodeId id : members.contacts().keySet()) {
            registers.add(new Register(id, members));
        }
        RaftNode first = registers.get(0).node;
        for (int tick = 0; tick < 100 && !first.isLeader(); tick++) {
            now = first.nextWake();
            first.wake(now);
            // The other nodes get enough ticks to vote, but their own campaigns are lost.
            for (Register other : registers.subList(1, 3)) {
                other.node.wake(now);
                other.node.flush();
            }
            wire.clear();
            settle();
        }
        assertThat(first.isLeader()).isTrue();
    }

    /** Runs the disk work, and delivers the messages to all nodes that are not delayed. */
    private void settle() {
        registers.forEach(register -> register.node.flush());
        do {
            while (!diskWork.isEmpty()) {
                diskWork.remove().run();
            }
            for (Message message = wire.poll(); message != null; message = wire.poll()) {
                registers.get((int) message.to().value() - 1).inbox.add(message);
            }
            for (Register register : registers) {
                register.node.flush();
                while (!register.isDelayed && !register.inbox.isEmpty()) {
                    register.node.receive(now, register.inbox.remove());
                    register.node.flush();
                }
            }
        } while (!wire.isEmpty() || !diskWork.isEmpty());
    }
}
