package conformance;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A group of OpenJDK's tests. A test belongs to the first suite whose pattern matches its path below {@code test/jdk/java}. */
enum Suite {
    TCK("util/concurrent/tck"),
    CONCURRENT("util/concurrent"),
    NIO_FILE("nio/file"),
    FILE_CHANNELS("nio/channels/(FileChannel|FileLock|AsynchronousFileChannel|Channels)"),
    SOCKET_CHANNELS("nio/channels"),
    IO("io/(File|FileDescriptor|File(In|Out)putStream|FileReader|FileWriter|RandomAccessFile|Piped\\w+"
            + "|pathNames|readBytes|etc)"),
    NET("net/(\\w*Socket|\\w*SocketImpl|SocketInputStream|SocketOption|DatagramPacket|\\w*Address|NetworkInterface"
            + "|BindException|PortUnreachableException|IPSupport|ipv6tests)"),
    THREADS("lang/Thread|lang/ScopedValue|lang/ref|util/Timer"),
    MANAGEMENT("lang/management");

    private final String directories;

    Suite(String directories) {
        this.directories = directories;
    }

    static Optional<Suite> of(String path) {
        return Stream.of(values())
                .filter(suite -> path.matches("(" + suite.directories + ")/.*"))
                .findFirst();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
