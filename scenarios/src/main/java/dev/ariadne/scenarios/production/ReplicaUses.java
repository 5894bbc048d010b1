package dev.ariadne.scenarios.production;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.raft.replica.ReplicaException;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import dev.ariadne.raft.replica.ReplicaStatus;
import dev.ariadne.raft.replica.RequestId;
import dev.ariadne.raft.wiring.BackupFiles;
import dev.ariadne.scenarios.production.Registers.Register;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls the methods of a {@link Replica} in the less usual ways that its contract permits. A wrong result throws an error, which fails the run. */
final class ReplicaUses {
    static final String READ = "/read/";
    static final String CHECK = "/check/";

    /** The ways to read a key linearizably. */
    enum Read {
        AFTER_READY,
        FROM_BACKUP,
        /** A callback blocks, and then waits for another request. */
        IN_CALLBACK,
        AFTER_FAILED_QUERY,
        AFTER_CANCELLATION,
        WHILE_INTERRUPTED
    }

    /** The calls that check their own results. */
    enum Check {
        SNAPSHOT,
        BURST,
        INVALID,
        STATUS,
        TYPED_RESULT
    }

    private final Replica<Registers, Object> replica;
    private final Registers state;
    private final Supplier<Registers.Stamp> stamps;
    private final boolean submits;
    private final Object backupLock = new Object();

    ReplicaUses(
            Replica<Registers, Object> replica,
            Registers state,
            Supplier<Registers.Stamp> stamps,
            ProductionSettings.Commands commands) {
        this.replica = replica;
        this.state = state;
        this.stamps = stamps;
        submits = commands == ProductionSettings.Commands.SUBMIT;
    }

    @Nullable
    Register read(Read way, String key) throws IOException {
        Supplier<CompletableFuture<Optional<Register>>> read =
                () -> replica.read(registers -> Optional.ofNullable(registers.get(key)));
        Optional<Register> found = switch (way) {
            case AFTER_READY -> {
                replica.ready().join();
                yield state.getBetweenCommands(key);
            }
            case FROM_BACKUP ->
                backUp(file -> BackupFiles.read(file, contents -> Registers.find(contents.pieces(), key)));
            case IN_CALLBACK ->
                read.get()
                        .handle((first, failure) -> {
                            Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(100));
                            return read.get().join();
                        })
                        .join();
            case AFTER_FAILED_QUERY -> {
                expect(Reason.QUERY_FAILED, replica.read(registers -> {
                    throw new IllegalStateException("the query has a bug");
                }));
                yield read.get().join();
            }
            case AFTER_CANCELLATION -> {
                CompletableFuture<?> cancelled = read.get();
                CompletableFuture<Optional<Register>> kept = read.get();
                cancelled.cancel(false);
                yield kept.join();
            }
            case WHILE_INTERRUPTED -> {
                Thread.currentThread().interrupt();
                CompletableFuture<Optional<Register>> pending = read.get();
                require(Thread.interrupted(), "a read has cleared the interrupt of its caller");
                yield pending.join();
            }
        };
        return found.orElse(null);
    }

    interface BackupReader<T> {
        T read(Path file) throws IOException;
    }

    /** Writes a backup, reads it and deletes it. The replica writes only one backup at a time. */
    <T> T backUp(BackupReader<T> reader) throws IOException {
        Path file = Path.of("/tmp/backup-" + UUID.randomUUID());
        synchronized (backupLock) {
            replica.backup(file).join();
        }
        try {
            return reader.read(file);
        } finally {
            Files.delete(file);
        }
    }

    /** @param size the number of commands in a burst, which also selects the type of a result */
    void check(Check check, int size) {
        switch (check) {
            case SNAPSHOT -> {
                long applied = replica.status().appliedIndex();
                long index = replica.snapshot().join();
                require(
                        index >= applied,
                        "a snapshot ends at entry " + index + ", although the node had applied entry " + applied);
            }
            case BURST -> burst(size);
            case INVALID -> {
                expect(Reason.INVALID, replica.submit(Bytes.EMPTY));
                expect(Reason.INVALID, replica.execute(Bytes.EMPTY));
                expect(Reason.INVALID, replica.backup(Path.of(System.getenv("ARIADNE_DATA"), "backup")));
                long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
                expect(Reason.INVALID, replica.execute(new RequestId("early", 1, tomorrow), Bytes.utf8("malformed")));
            }
            case STATUS -> checkStatus();
            case TYPED_RESULT -> {
                Registers.Stamp stamp = stamps.get();
                RequestId id =
                        new RequestId("typed" + stamp.process() + "-" + stamp.number(), 1, System.currentTimeMillis());
                int type = size % Registers.RESULTS.size();
                Bytes command = Registers.update(stamp, Registers.RESULT_KEY, Integer.toString(type), Bytes.EMPTY);
                for (CompletableFuture<Object> attempt :
                        List.of(replica.execute(id, command), replica.execute(id, command))) {
                    require(
                            attempt.join().equals(Registers.RESULTS.get(type)),
                            "the result " + Registers.RESULTS.get(type) + " became " + attempt.join());
                }
                require(
                        replica.execute(id, command).join().equals(Registers.RESULTS.get(type)),
                        "a retry changed the result " + Registers.RESULTS.get(type));
            }
        }
    }

    /** Each command must get its own result, and submitted commands must take effect in the order of the calls. */
    private void burst(int size) {
        Map<Registers.Stamp, CompletableFuture<Object>> results = new LinkedHashMap<>();
        for (int i = 0; i < size; i++) {
            Registers.Stamp stamp = stamps.get();
            Bytes command = Registers.update(stamp, "burst", Registers.ANY, Bytes.utf8("value"));
            results.put(stamp, submits ? replica.submit(command) : replica.execute(command));
        }
        List<Long> indexes = new ArrayList<>();
        CompletionException failure = null;
        for (var result : results.entrySet()) {
            try {
                indexes.add(state.await(result.getKey(), result.getValue()).revision());
            } catch (CompletionException e) {
                failure = e;
            }
        }
        require(
                !submits || indexes.equals(indexes.stream().sorted().toList()),
                "the commands of one thread got the indexes " + indexes);
        if (failure != null) {
            throw failure;
        }
    }

    private void checkStatus() {
        ReplicaStatus status = replica.status();
        boolean listsLeader =
                status.members().stream().anyMatch(member -> status.leader().equals(OptionalInt.of(member.id())));
        require(
                status.appliedIndex() <= status.commitIndex()
                        && status.commitIndex() <= status.lastIndex()
                        && status.pendingRequests() >= 0
                        && status.leaderAddress().isPresent() == listsLeader
                        && replica.leader().orElse(1) > 0
                        && status.followers().stream()
                                .allMatch(follower -> follower.id() != status.id()
                                        && follower.matchIndex() + follower.lag() == status.lastIndex()),
                "the status is inconsistent: " + status);
    }

    /** Requires that a request fails. Another reason than the expected one means that the node is unavailable. */
    private static void expect(Reason reason, CompletableFuture<?> request) {
        try {
            throw new AssertionError("a request must fail with " + reason + ", but returned " + request.join());
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof ReplicaException failure) || failure.reason() != reason) {
                throw e;
            }
            require(!failure.mayHaveEffect(), "a rejection does not rule out an effect: " + failure.getMessage());
        }
    }

    private static void require(boolean condition, String failure) {
        if (!condition) {
            throw new AssertionError(failure);
        }
    }
}
