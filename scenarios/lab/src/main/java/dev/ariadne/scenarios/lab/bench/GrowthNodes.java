package dev.ariadne.scenarios.lab.bench;

import static com.google.common.base.Verify.verify;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.kvstore.host.KvNode;
import dev.ariadne.kvstore.host.KvNodeConfig;
import dev.ariadne.kvstore.host.NodeListener;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.raft.replica.ReplicatedState;
import dev.ariadne.scenarios.lab.bench.LoadGenerator.Load;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.ResourceBundle;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The jobs of the {@link GrowthFeatures} that load data into one real node with the default settings. */
final class GrowthNodes {
    private static final int CLIENTS = 64;
    private static final int COMMANDS_IN_FLIGHT = 1_000;

    static { // the store would log every start and every snapshot
        System.setProperty("org.slf4j.simpleLogger.log.ariadne", "warn");
    }

    private GrowthNodes() {}

    /** Sends each request to a new node of the store. */
    static void loadStore(List<byte[]> puts) {
        inNewDirectory((data, address) -> {
            Address clients = new Address(address.host(), 0);
            KvNodeConfig config = new KvNodeConfig(
                    1, address, List.of(address), false, clients, data, KvNodeConfig.RAFT, KvNodeConfig.SERVER);
            try (KvNode node = KvNode.start(config, new Silent());
                    LoadGenerator generator = new LoadGenerator(node.clients(), CLIENTS, puts)) {
                Load load = generator.run(Long.MAX_VALUE, puts.size());
                verify(load.operations() == puts.size() && load.failures() == 0, "%s", load);
            }
        });
    }

    /** Executes commands on a new {@link Replica}, whose state keeps all of them. */
    static void loadReplica(int thousands) {
        Bytes command = Bytes.copyOf(new byte[100]);
        inNewDirectory((data, address) -> {
            try (var node = Replica.builder(new Journal(), data, 1, List.of(address.toString()))
                    .logger(new Silent())
                    .start()) {
                for (int i = 0; i < thousands; i++) {
                    Stream.generate(() -> node.execute(command))
                            .limit(COMMANDS_IN_FLIGHT)
                            .toList()
                            .forEach(CompletableFuture::join);
                }
                int size = node.read(journal -> journal.commands.size()).join();
                verify(size == thousands * COMMANDS_IN_FLIGHT, "the replica has %s commands", size);
            }
        });
    }

    private interface Job {
        void run(Path data, Address address) throws IOException;
    }

    private static void inNewDirectory(Job job) {
        try {
            Path directory = Files.createTempDirectory("ariadne-growth");
            try {
                job.run(directory.resolve("data"), freeAddress());
            } finally {
                MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Address freeAddress() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new Address(socket.getInetAddress().getHostAddress(), socket.getLocalPort());
        }
    }

    private static final class Journal implements ReplicatedState<Integer> {
        final List<Bytes> commands = new ArrayList<>();

        @Override
        public Integer apply(Bytes command) {
            commands.add(command);
            return commands.size();
        }

        @Override
        public Iterable<Bytes> snapshot() {
            return List.copyOf(commands);
        }

        @Override
        public void restore(Iterator<Bytes> pieces) {
            commands.clear();
            pieces.forEachRemaining(commands::add);
        }
    }

    /** A node that stops makes the remaining requests fail, so its job needs neither a notification nor a log. */
    private static final class Silent implements NodeListener, System.Logger {
        @Override
        public String getName() {
            return "silent";
        }

        @Override
        public boolean isLoggable(Level level) {
            return false;
        }

        @Override
        public void log(Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {}

        @Override
        public void log(Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... arguments) {}

        @Override
        public void refused(String line) {}

        @Override
        public void removed() {}

        @Override
        public void failed(String reason, @Nullable Throwable bug) {}
    }
}
