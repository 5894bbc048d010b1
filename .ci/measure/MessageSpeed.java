import com.sun.management.OperatingSystemMXBean;
import dev.ariadne.host.Booted;
import dev.ariadne.host.Host;
import dev.ariadne.host.runtime.HostRuntime;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.ToDoubleFunction;

/**
 * Echoes small messages over loopback with the host runtime and with plain Netty. The contenders take turns in one JVM. Each has its own class
 * loader, so the JIT compiles Netty separately for each of them.
 */
public final class MessageSpeed {
    private static final int MESSAGE_BYTES = 100;
    private static final int WARM_UP_ROUNDS = 4;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final OperatingSystemMXBean SYSTEM =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

    private record Round(double messagesPerCpuSecond, double medianMicros) {}

    /** @param echo takes the messages in flight and the number of round trips, and returns the result of a {@link Load} */
    private record Contender(String name, BiFunction<Integer, Integer, long[]> echo, List<Round> rounds) {}

    /** The arguments are a directory, the messages in flight, the rounds, and pairs of a runtime's name and class path. */
    public static void main(String[] arguments) throws Exception {
        int inFlight = Integer.parseInt(arguments[1]);
        int trips = inFlight == 1 ? 10_000 : 500_000;
        List<Contender> contenders = new ArrayList<>();
        contenders.add(load("plain Netty", "PlainNetty", arguments[4], arguments[0]));
        for (int i = 3; i < arguments.length; i += 2) {
            contenders.add(load(arguments[i], "Ariadne", arguments[i + 1], arguments[0]));
        }
        for (int round = 0; round < WARM_UP_ROUNDS + Integer.parseInt(arguments[2]); round++) {
            for (int i = 0; i < contenders.size(); i++) {
                Contender contender = contenders.get((round + i) % contenders.size());
                long before = SYSTEM.getProcessCpuTime();
                long[] nanos = contender.echo().apply(inFlight, trips);
                double cpuSeconds = (SYSTEM.getProcessCpuTime() - before) / 1e9;
                if (round >= WARM_UP_ROUNDS) {
                    double micros = median(Arrays.stream(nanos).asDoubleStream().toArray()) / 1e3;
                    contender.rounds().add(new Round(2 * trips / cpuSeconds, micros));
                }
            }
        }
        System.out.println(
                inFlight + " in flight; medians of the rounds, with the median ratio to plain Netty in the same round");
        for (Contender contender : contenders) {
            String rate = describe(
                    "%,12.0f messages per CPU-second", contender, contenders.get(0), Round::messagesPerCpuSecond);
            String latency =
                    describe("%8.1f microseconds per round trip", contender, contenders.get(0), Round::medianMicros);
            System.out.printf("%-14s %s%s%n", contender.name(), rate, inFlight == 1 ? latency : "");
        }
        System.exit(0);
    }

    private static String describe(
            String format, Contender contender, Contender baseline, ToDoubleFunction<Round> figure) {
        double[] values = contender.rounds().stream().mapToDouble(figure).toArray();
        double[] ratios = new double[values.length];
        Arrays.setAll(
                ratios, i -> values[i] / figure.applyAsDouble(baseline.rounds().get(i)));
        return String.format(Locale.ROOT, format + " (%.2f)", median(values), median(ratios));
    }

    private static double median(double[] values) {
        return Arrays.stream(values)
                .sorted()
                .skip(values.length / 2)
                .findFirst()
                .orElse(Double.NaN);
    }

    @SuppressWarnings("unchecked")
    private static Contender load(String name, String type, String classPath, String directory) throws Exception {
        List<URL> urls = new ArrayList<>(
                List.of(MessageSpeed.class.getProtectionDomain().getCodeSource().getLocation()));
        for (String entry : classPath.split(File.pathSeparator)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        ClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        Object echo = loader.loadClass("MessageSpeed$" + type)
                .getConstructor(Path.class)
                .newInstance(Path.of(directory));
        return new Contender(name, (BiFunction<Integer, Integer, long[]>) echo, new ArrayList<>());
    }

    /** Counts the responses of one round on the client's loop. With one message in flight, the result has the duration of each round trip. */
    static final class Load {
        final CompletableFuture<long[]> result = new CompletableFuture<>();
        private final int inFlight;
        private final long[] nanos;
        private int missing;
        private long sentAt = System.nanoTime();

        Load(int inFlight, int trips) {
            this.inFlight = inFlight;
            missing = trips;
            nanos = new long[inFlight == 1 ? trips : 0];
        }

        /** Counts a response, and returns whether the client must send another message. */
        boolean respond() {
            missing--;
            if (inFlight == 1) {
                long now = System.nanoTime();
                nanos[missing] = now - sentAt;
                sentAt = now;
            }
            if (missing == 0) {
                result.complete(nanos);
            }
            return missing >= inFlight;
        }
    }

    public static final class Ariadne implements BiFunction<Integer, Integer, long[]> {
        private final HostRuntime<Client> client;

        public Ariadne(Path directory) throws IOException {
            String addresses;
            try (ServerSocket free = new ServerSocket(0, 1, LOOPBACK)) {
                addresses = "1=localhost:" + free.getLocalPort();
            }
            HostRuntime.<Booted>start(
                    1,
                    Files.createTempDirectory(directory, "server"),
                    addresses,
                    host -> (from, message) -> host.send(from, message, "echo"));
            client = HostRuntime.start(2, Files.createTempDirectory(directory, "client"), addresses, Client::new);
        }

        @Override
        public long[] apply(Integer inFlight, Integer trips) {
            return client.call(program -> program.start(inFlight, trips)).join();
        }
    }

    static final class Client implements Booted {
        private final Host host;
        private Load load;

        Client(Host host) {
            this.host = host;
        }

        CompletableFuture<long[]> start(int inFlight, int trips) {
            load = new Load(inFlight, trips);
            for (int i = 0; i < inFlight; i++) {
                host.send(1, new byte[MESSAGE_BYTES], "echo");
            }
            return load.result;
        }

        @Override
        public void receive(int from, byte[] message) {
            if (load.respond()) {
                host.send(from, message, "echo");
            }
        }
    }

    /** The baseline has one NIO loop for each side, like the runtime. It writes each frame back without a copy, and flushes after each read. */
    public static final class PlainNetty implements BiFunction<Integer, Integer, long[]> {
        private final Channel client;
        private Load load;

        public PlainNetty(Path unused) throws InterruptedException {
            Channel server = new ServerBootstrap()
                    .group(new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()))
                    .channel(NioServerSocketChannel.class)
                    .childHandler(new Pipeline(() -> true))
                    .bind(LOOPBACK, 0)
                    .sync()
                    .channel();
            client = new Bootstrap()
                    .group(new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()))
                    .channel(NioSocketChannel.class)
                    .handler(new Pipeline(() -> load.respond()))
                    .connect(server.localAddress())
                    .sync()
                    .channel();
        }

        @Override
        public long[] apply(Integer inFlight, Integer trips) {
            Load next = new Load(inFlight, trips);
            client.eventLoop().execute(() -> {
                load = next;
                for (int i = 0; i < inFlight; i++) {
                    client.write(client.alloc().buffer().writeInt(MESSAGE_BYTES).writeZero(MESSAGE_BYTES));
                }
                client.flush();
            });
            return next.result.join();
        }
    }

    static final class Pipeline extends ChannelInitializer<Channel> {
        private final BooleanSupplier responds;

        Pipeline(BooleanSupplier responds) {
            this.responds = responds;
        }

        @Override
        protected void initChannel(Channel channel) {
            channel.pipeline()
                    .addLast(new LengthFieldBasedFrameDecoder(1 << 20, 0, 4), new ChannelInboundHandlerAdapter() {
                        @Override
                        public void channelRead(ChannelHandlerContext context, Object frame) {
                            if (responds.getAsBoolean()) {
                                context.write(frame, context.voidPromise());
                            } else {
                                ((ByteBuf) frame).release();
                            }
                        }

                        @Override
                        public void channelReadComplete(ChannelHandlerContext context) {
                            context.flush();
                        }
                    });
        }
    }
}
