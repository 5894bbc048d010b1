package dev.ariadne.host.runtime;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Splitter;
import com.google.common.primitives.Ints;
import dev.ariadne.host.Booted;
import dev.ariadne.host.Program;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.Wire;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One running process of an event-driven program, with real timers, files and TCP connections.
 *
 * <pre>{@code
 * String addresses = "1=127.0.0.1:7001,2=127.0.0.1:7002,3=127.0.0.1:7003";
 * HostRuntime.start(1, Path.of("data1"), addresses, Server::new).await();
 * }</pre>
 *
 * <p>A process listens at the address of its own ID. A process whose ID has no address is a client, which other processes can reach only after it
 * has sent them a message. The process stops if the program halts or throws, or if its directory is deleted or replaced.
 *
 * @param <B> the type of the running program
 */
public final class HostRuntime<B extends Booted> implements Closeable {
    private final Threads threads;
    private final RealHost host;
    private final B program;

    private HostRuntime(Threads threads, RealHost host, B program) {
        this.threads = threads;
        this.host = host;
        this.program = program;
    }

    /**
     * Starts a process that uses plain TCP, and listens only on loopback. This method returns when the program has booted.
     *
     * @param directory holds the program's files; it is created if its parent exists
     * @param addresses lists the processes that listen, as in {@code 1=host:7001,2=host:7002}
     * @throws IOException if the directory or the address cannot be used, if the address is not on loopback, or if the boot fails
     */
    public static <B extends Booted> HostRuntime<B> start(int id, Path directory, String addresses, Program<B> program)
            throws IOException {
        return boot(id, directory, addresses, null, Threads.STOP_TIMEOUT, program);
    }

    /**
     * Starts a process that may listen at any address.
     *
     * @param wire {@link Wire#tls}, with a certificate for {@code node-ID}, or {@link Wire#PLAIN} if every host on the network is trusted
     * @throws IOException if the certificate is for another ID, if the directory or the address cannot be used, or if the boot fails
     */
    public static <B extends Booted> HostRuntime<B> start(
            int id, Path directory, String addresses, Wire wire, Program<B> program) throws IOException {
        return boot(id, directory, addresses, wire, Threads.STOP_TIMEOUT, program);
    }

    private static Map<Integer, Address> parse(String addresses) {
        Map<Integer, Address> all = new TreeMap<>();
        for (String entry : Splitter.on(',').trimResults().omitEmptyStrings().split(addresses)) {
            int equals = entry.indexOf('=');
            Integer id = equals < 0 ? null : Ints.tryParse(entry.substring(0, equals));
            checkArgument(id != null, "'%s' must be an ID and an address, such as 1=127.0.0.1:7001", entry);
            checkArgument(
                    all.put(id, Address.parse(entry.substring(equals + 1))) == null,
                    "process %s must have only one address",
                    id);
        }
        return all;
    }

    static <B extends Booted> HostRuntime<B> boot(
            int id, Path directory, String addresses, @Nullable Wire wire, Duration stopTimeout, Program<B> program)
            throws IOException {
        Map<Integer, Address> parsed = parse(addresses);
        Threads threads = new Threads(id, stopTimeout);
        try {
            RealHost host = new RealHost(id, directory, parsed, wire, threads);
            CompletableFuture<B> booted = new CompletableFuture<>();
            threads.afterLoop(() -> Calls.abort(booted));
            threads.post(() -> booted.complete(host.boot(program)));
            return new HostRuntime<>(threads, host, booted.join());
        } catch (CompletionException e) {
            threads.close();
            throw threads.stop.await().orElseThrow();
        } catch (IOException | RuntimeException | Error e) {
            threads.close();
            throw e;
        }
    }

    /**
     * Calls the program on its event loop. Any thread may call this method, for example to send a request through a client. The method blocks while
     * 4,096 calls are waiting for the loop, unless the caller is an event loop or an actor.
     *
     * @return a future with the result of the request, whose callbacks may run on the event loop. It fails if the request throws, if the process
     *     stops first, or if 65,536 earlier calls are still incomplete.
     */
    public <T extends @Nullable Object> CompletableFuture<T> call(
            Function<? super B, ? extends CompletionStage<T>> request) {
        return host.calls.add(() -> request.apply(program));
    }

    /**
     * Returns the number of messages that this process has dropped, because a peer was unreachable or a queue was full. Messages that the network
     * loses after they have left the process are not counted. Any thread may call this method.
     */
    public long droppedMessages() {
        return host.log.droppedMessages();
    }

    /**
     * Waits until the process has stopped. Like {@link #close}, this method waits at most ten seconds for a job that is still running.
     *
     * @throws IOException if the process has failed or a job is still running, so that a main method ends with the status 1
     * @throws IllegalStateException if the caller is the event loop or an actor of this process
     */
    public void await() throws IOException, InterruptedException {
        threads.await();
    }

    /**
     * Stops the process, and releases its port and its directory. This method waits at most ten seconds for the running jobs of actors. If a job
     * takes longer, the directory stays locked until that job ends. On the event loop or in an actor of this process, the method returns at once.
     */
    @Override
    public void close() {
        threads.close();
    }
}
