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
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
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
 * has sent them a message. The process stops if the program halts or throws.
 *
 * @param <B> the type of the running program
 */
public final class HostRuntime<B extends Booted> implements Closeable {
    private final Threads threads;
    private final B program;
    private final Set<Runnable> openCalls = ConcurrentHashMap.newKeySet();

    private HostRuntime(Threads threads, B program) {
        this.threads = threads;
        this.program = program;
        threads.onStop(() -> openCalls.forEach(Runnable::run));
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
        return boot(id, directory, parse(addresses), null, program);
    }

    /**
     * Starts a process that may listen at any address.
     *
     * @param wire {@link Wire#tls}, with a certificate for {@code node-ID}, or {@link Wire#PLAIN} if every host on the network is trusted
     */
    public static <B extends Booted> HostRuntime<B> start(
            int id, Path directory, String addresses, Wire wire, Program<B> program) throws IOException {
        return boot(id, directory, parse(addresses), wire, program);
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

    private static <B extends Booted> HostRuntime<B> boot(
            int id, Path directory, Map<Integer, Address> addresses, @Nullable Wire wire, Program<B> program)
            throws IOException {
        Threads threads = new Threads(id);
        try {
            Transport transport = new Transport(id, addresses, wire, threads);
            RealDisk disk = new RealDisk(directory);
            threads.onStop(disk);
            RealHost host = new RealHost(id, disk.countBoot(id), disk, transport, threads);
            CompletableFuture<B> booted = new CompletableFuture<>();
            threads.onStop(() -> abort(booted));
            threads.post(() -> {
                B running = program.boot(host);
                transport.deliverTo(running);
                booted.complete(running);
            });
            return new HostRuntime<>(threads, booted.join());
        } catch (CompletionException e) {
            threads.close();
            throw threads.failure();
        } catch (IOException | RuntimeException | Error e) {
            threads.close();
            throw e;
        }
    }

    private static void abort(CompletableFuture<?> call) {
        call.completeExceptionally(new IOException("the process has stopped"));
    }

    /**
     * Calls the program on its event loop. Any thread may call this method, for example to send a request through a client.
     *
     * @return a future with the result of the request. It fails if the request throws, or if the process stops first.
     */
    public <T extends @Nullable Object> CompletableFuture<T> call(
            Function<? super B, ? extends CompletionStage<T>> request) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable abort = () -> abort(result);
        openCalls.add(abort);
        threads.post(() -> {
            var unused = CompletableFuture.completedFuture(program)
                    .thenCompose(request)
                    .handle((value, error) -> {
                        openCalls.remove(abort);
                        return error == null ? result.complete(value) : result.completeExceptionally(error);
                    });
        });
        if (threads.isStopping()) {
            openCalls.remove(abort);
            abort.run();
        }
        return result;
    }

    /**
     * Waits until the process has stopped.
     *
     * @throws IOException if the program has halted or thrown, so that a main method ends with the status 1
     */
    public void await() throws IOException, InterruptedException {
        threads.await();
    }

    /** Stops the process, waits for the running jobs of its actors, and releases its port and its directory. Do not call this method from the program. */
    @Override
    public void close() {
        threads.close();
    }
}
