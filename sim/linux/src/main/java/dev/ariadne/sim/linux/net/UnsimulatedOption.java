package dev.ariadne.sim.linux.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Unsupported;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A socket option of Linux that is not simulated. The file unsimulated-options.txt lists these options, and explains their behaviours. */
record UnsimulatedOption(Option.Level level, int number, String name, String behaviour) {
    private static final List<UnsimulatedOption> ALL = read();

    private static List<UnsimulatedOption> read() {
        try (InputStream in =
                Objects.requireNonNull(UnsimulatedOption.class.getResourceAsStream("unsimulated-options.txt"))) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" ", -1))
                    .map(words -> new UnsimulatedOption(
                            Option.Level.valueOf(words[0]), Integer.parseInt(words[1]), words[2], words[3]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Optional<UnsimulatedOption> find(int level, int number) {
        return ALL.stream()
                .filter(option -> option.level.number == level && option.number == number)
                .findFirst();
    }

    int get() throws IOException {
        return initial("getsockopt");
    }

    void set(ByteBuffer struct) throws IOException {
        int initial = initial("setsockopt");
        if (struct.capacity() < 4 || struct.getInt() != initial) {
            throw new Unsupported("setsockopt with " + name);
        }
    }

    private int initial(String call) throws IOException {
        Errno.ENOPROTOOPT.unless(!behaviour.equals("absent"));
        if (behaviour.equals("-")) {
            throw new Unsupported(call + " with " + name);
        }
        return Integer.parseInt(behaviour);
    }
}
