package platforms;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketOption;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.DatagramChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.security.SecureRandom;
import java.security.Security;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** One small run for each area of the JDK in which hosts can differ. */
class Areas {
    /** Emulated processors are slow. */
    static final int HANG_SECONDS = 1800;

    /** Runs code on a machine, which logs the result. The log is part of the hash. */
    private static void observe(Sim sim, String area, Callable<Object> code) {
        String seen = sim.call(() -> {
            String text = String.valueOf(code.call()).replace("\r", "\\r").replace("\n", "\\n");
            System.out.println(text);
            return text;
        });
        System.out.println("saw " + area + " " + sim.seed() + " " + seen);
        Launcher.printHash(sim, area);
    }

    @SimTest(seeds = 2, hangSeconds = HANG_SECONDS)
    void threads_and_time(Sim sim) {
        observe(sim, "threads", () -> {
            ExecutorService pool = Executors.newFixedThreadPool(3);
            List<Integer> order = Collections.synchronizedList(new ArrayList<>());
            for (int i = 0; i < 9; i++) {
                int number = i;
                pool.submit(() -> {
                    Thread.sleep(number % 2);
                    return order.add(number);
                });
            }
            pool.shutdown();
            pool.awaitTermination(1, TimeUnit.MINUTES);
            return List.of(order, ZonedDateTime.now(), new Object().hashCode());
        });
    }

    @SimTest(seeds = 2, hangSeconds = HANG_SECONDS)
    void random_numbers(Sim sim) {
        observe(sim, "random", () -> List.of(
                new SecureRandom().getAlgorithm(),
                UUID.randomUUID(),
                new Random().nextInt(),
                SecureRandom.getInstanceStrong().nextInt(),
                SecureRandom.getInstance("SHA1PRNG").nextInt(),
                SecureRandom.getInstance("DRBG").nextInt(),
                Security.getProperty("security.provider.12")));
    }

    @SimTest(seeds = 2, hangSeconds = HANG_SECONDS)
    void math(Sim sim) {
        observe(sim, "math", () -> {
            long[] sums = new long[7];
            for (int i = 1; i < 2000; i++) {
                double x = i / 7.0;
                double[] values = {
                    Math.exp(x / 9), Math.log(x), Math.log10(x), Math.pow(x, 0.37), Math.sin(x), Math.cos(x), Math.tan(x)
                };
                for (int k = 0; k < sums.length; k++) {
                    sums[k] += Double.doubleToLongBits(values[k]) & 0xffff;
                }
            }
            return Arrays.toString(sums);
        });
    }

    @SimTest(seeds = 2, hangSeconds = HANG_SECONDS)
    void paths_and_separators(Sim sim) {
        observe(sim, "paths", () -> {
            StringWriter line = new StringWriter();
            new PrintWriter(line, true).println("x");
            File file = new File("/a", "b:c");
            Path path = Path.of("/a", "é ?");
            return Arrays.asList(
                    List.of(File.separator, File.pathSeparator, line, String.format("%n"), System.mapLibraryName("a")),
                    List.of(file, file.isAbsolute(), file.hashCode(), file.toURI(), List.of(File.listRoots())),
                    List.of(path, path.isAbsolute(), path.hashCode(), path.toUri(), Path.of(path.toUri())),
                    Path.of("a").equals(Path.of("A")),
                    path.getFileSystem().getPathMatcher("glob:/a/*").matches(path));
        });
    }

    @SimTest(seeds = 2, hangSeconds = HANG_SECONDS)
    void class_names(Sim sim) {
        observe(sim, "classes", () -> {
            try (Selector selector = Selector.open()) {
                return List.of(
                        selector,
                        selector.provider().getClass(),
                        FileSystems.getDefault().getClass(),
                        Path.of("a").getClass());
            }
        });
    }

    @SimTest(seeds = 2, hangSeconds = HANG_SECONDS)
    void socket_options(Sim sim) {
        observe(sim, "options", () -> List.of(
                names(new Socket().supportedOptions()),
                names(new ServerSocket().supportedOptions()),
                names(SocketChannel.open().supportedOptions()),
                names(ServerSocketChannel.open().supportedOptions()),
                names(DatagramChannel.open().supportedOptions()),
                names(SocketChannel.open(StandardProtocolFamily.UNIX).supportedOptions()),
                names(ServerSocketChannel.open(StandardProtocolFamily.UNIX).supportedOptions()),
                new ServerSocket().getReuseAddress()));
    }

    private static List<String> names(Set<SocketOption<?>> options) {
        return options.stream().map(SocketOption::name).sorted().toList();
    }

    @SimTest(seeds = 2, hangSeconds = HANG_SECONDS)
    void files_of_java_io(Sim sim) {
        observe(sim, "io", () -> {
            File folder = new File("/data/a");
            folder.mkdirs();
            File file = new File(folder, "x");
            try (FileOutputStream out = new FileOutputStream(file)) {
                out.write(1);
                out.getFD().sync();
            }
            try (RandomAccessFile random = new RandomAccessFile(file, "rw")) {
                random.setLength(9);
            }
            return List.of(
                    file.renameTo(new File(folder, "y")),
                    List.of(folder.listFiles()),
                    new File("data/../b").getCanonicalPath(),
                    File.createTempFile("abc", null));
        });
    }

    @SimTest(seeds = 2, hangSeconds = HANG_SECONDS)
    void files_of_java_nio(Sim sim) {
        observe(sim, "nio", () -> {
            Path folder = Files.createDirectories(Path.of("/data/a"));
            WatchService watcher = folder.getFileSystem().newWatchService();
            folder.register(watcher, StandardWatchEventKinds.ENTRY_CREATE);
            try (FileChannel file = FileChannel.open(folder.resolve("x"), CREATE, READ, WRITE)) {
                file.lock();
                file.map(FileChannel.MapMode.READ_WRITE, 0, 4096).put((byte) 1);
                file.force(true);
            }
            Files.move(folder.resolve("x"), folder.resolve("y"), StandardCopyOption.ATOMIC_MOVE);
            Path temporary = Files.createTempFile("a", "b");
            return List.of(
                    Files.walk(folder).toList(),
                    watcher.take().pollEvents().get(0).context(),
                    Files.probeContentType(Path.of("a.html")),
                    folder.getFileSystem().supportedFileAttributeViews(),
                    temporary,
                    Files.getPosixFilePermissions(temporary).size());
        });
    }

    @SimTest(seeds = 2, hangSeconds = HANG_SECONDS)
    void host_names_and_datagrams(Sim sim) {
        observe(sim, "udp", () -> {
            try (DatagramSocket socket = new DatagramSocket(9000)) {
                socket.send(new DatagramPacket(new byte[3], 3, InetAddress.getLoopbackAddress(), 9000));
                DatagramPacket packet = new DatagramPacket(new byte[9], 9);
                socket.receive(packet);
                return List.of(
                        InetAddress.getByName("localhost"),
                        InetAddress.getLocalHost(),
                        packet.getSocketAddress(),
                        NetworkInterface.networkInterfaces().toList());
            }
        });
    }

    /** Closing a socket must wake the threads that wait for it. */
    @SimTest(seeds = 2, hangSeconds = HANG_SECONDS)
    void blocking_sockets(Sim sim) {
        observe(sim, "sockets", () -> {
            ExecutorService pool = Executors.newCachedThreadPool();
            ServerSocketChannel server = ServerSocketChannel.open().bind(new InetSocketAddress(9000));
            Socket client = new Socket("localhost", 9000);
            SocketChannel accepted = server.accept();
            ByteBuffer[] parts = new ByteBuffer[40];
            Arrays.setAll(parts, i -> ByteBuffer.allocate(i));
            List<Object> seen = new ArrayList<>(List.of(accepted.write(parts)));
            Future<?> reading = pool.submit(() -> client.getInputStream().readAllBytes());
            Future<?> accepting = pool.submit(server::accept);
            Thread.sleep(10);
            client.close();
            server.close();
            for (Future<?> blocked : List.of(reading, accepting)) {
                try {
                    seen.add(blocked.get());
                } catch (ExecutionException e) {
                    seen.add(e.getCause());
                }
            }
            return seen;
        });
    }

    @SimTest(seeds = 2, hangSeconds = HANG_SECONDS)
    void asynchronous_channels(Sim sim) {
        observe(sim, "asynchronous", () -> {
            InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 9000);
            try (AsynchronousServerSocketChannel server = AsynchronousServerSocketChannel.open().bind(address);
                    AsynchronousSocketChannel client = AsynchronousSocketChannel.open()) {
                Future<AsynchronousSocketChannel> accepted = server.accept();
                client.connect(address).get();
                Future<Integer> read = accepted.get().read(ByteBuffer.allocate(9));
                client.write(ByteBuffer.allocate(5)).get();
                return read.get();
            }
        });
    }

    public static final class Web {
        public static void main(String[] arguments) throws IOException {
            HttpServer server = HttpServer.create(new InetSocketAddress(8080), 0);
            server.createContext("/", exchange -> {
                exchange.sendResponseHeaders(200, 2);
                exchange.getResponseBody().write(new byte[2]);
                exchange.close();
            });
            server.start();
        }
    }

    /** The JDK's HTTP server and client both use selectors. */
    @SimTest(seeds = 2, hangSeconds = HANG_SECONDS)
    void selectors_under_faults(Sim sim) {
        sim.server("web", Web.class).readyOnPort(8080);
        sim.client("browser", client -> {
            HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
            HttpRequest get = HttpRequest.newBuilder(URI.create("http://web:8080/"))
                    .timeout(Duration.ofSeconds(1))
                    .build();
            for (int i = 0; i < 20; i++) {
                client.retry(() -> http.send(get, HttpResponse.BodyHandlers.discarding()));
            }
        });
        sim.run(Faults.of(CRASH, RESET));
        Launcher.printHash(sim, "selectors");
    }
}
