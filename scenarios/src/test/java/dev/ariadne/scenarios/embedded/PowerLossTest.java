package dev.ariadne.scenarios.embedded;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.machine.ProgramFiles;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("live")
class PowerLossTest {
    /** A log of texts, each preceded by its length and a hash. An incomplete record at the end is truncated. */
    private static final String LOG = """
            package stores;

            import java.io.RandomAccessFile;
            import java.nio.ByteBuffer;
            import java.util.*;

            public class Log implements Keeper.Store {
                protected final RandomAccessFile file = new RandomAccessFile("/data/log", "rw");
                private final List<byte[]> texts = new ArrayList<>();

                public Log() throws Exception {
                    long end = 0;
                    while (file.length() >= end + 8) {
                        file.seek(end);
                        int length = file.readInt();
                        int hash = file.readInt();
                        byte[] text = new byte[(int) Math.min(length, file.length() - end - 8)];
                        file.readFully(text);
                        if (hash != Arrays.hashCode(text)) {
                            break;
                        }
                        texts.add(text);
                        end = file.getFilePointer();
                    }
                    file.setLength(end);
                    file.seek(end);
                }

                @Override public void put(long number, byte[] text) throws Exception {
                    ByteBuffer whole = ByteBuffer.allocate(8 + text.length);
                    file.write(whole.putInt(text.length).putInt(Arrays.hashCode(text)).put(text).array());
                    texts.add(text);
                }

                @Override public byte[] get(long number) {
                    return number > texts.size() ? null : texts.get((int) number - 1);
                }
            }
            """;

    private static final String SYNCED_LOG = """
            package stores;

            public class SyncedLog extends Log {
                public SyncedLog() throws Exception {}

                @Override public void put(long number, byte[] text) throws Exception {
                    if (get(number) == null) {
                        super.put(number, text);
                    }
                    file.getFD().sync();
                }
            }
            """;

    private static final String BROKEN_LOG = """
            package stores;

            public class BrokenLog extends SyncedLog {
                public BrokenLog() throws Exception {
                    if (get(1) != null) {
                        throw new IllegalStateException("unread", new IllegalArgumentException("no such format"));
                    }
                }
            }
            """;

    @TempDir
    static @Nullable Path programs;

    @BeforeAll
    static void compile() throws IOException {
        Path into = requireNonNull(programs);
        Files.write(into.resolve("Keeper.java"), Resources.toByteArray(Resources.getResource("stores/Keeper.java")));
        Files.writeString(into.resolve("Log.java"), LOG);
        Files.writeString(into.resolve("SyncedLog.java"), SYNCED_LOG);
        Files.writeString(into.resolve("BrokenLog.java"), BROKEN_LOG);
        String[] arguments = Stream.concat(
                        Stream.of("-proc:none", "-d", into.toString()),
                        Stream.of("Keeper", "Log", "SyncedLog", "BrokenLog")
                                .map(name -> into.resolve(name + ".java").toString()))
                .toArray(String[]::new);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
    }

    private static PowerLoss runs(String store, Duration mayLose) {
        return new PowerLoss(store, store, mayLose, new ProgramFiles(List.of(requireNonNull(programs))));
    }

    @Test
    void synced_data_survives() {
        PowerLoss runs = runs("SyncedLog", Duration.ZERO);
        for (long seed = 1; seed <= 3; seed++) {
            assertThat(runs.play(seed, null, new Trace()).violation())
                    .as("seed %s", seed)
                    .isNull();
        }
    }

    @Test
    void unsynced_data_is_lost() {
        Violation lost = requireNonNull(
                runs("Log", Duration.ZERO).play(1, null, new Trace()).violation());
        assertThat(lost.check()).isEqualTo("Keeps");
        assertThat(lost.detail()).matches("Log lost \\d+ of \\d+ commits, the first \\d+ ms before the power failed");
    }

    @Test
    void permitted_loss_does_not_end_the_run_before_the_last_power_loss() {
        Violation lost = requireNonNull(
                runs("Log", Duration.ofDays(1)).play(1, null, new Trace()).violation());
        assertThat(lost.detail()).contains(" commits, which its documentation permits, the first ");
        assertThat(lost.at())
                .isGreaterThan(Duration.ofSeconds(2L * PowerLoss.FAILURES).toNanos());
    }

    @Test
    void store_that_fails_to_reopen_reports_the_reason() {
        Violation closed = requireNonNull(
                runs("BrokenLog", Duration.ofDays(1)).play(1, null, new Trace()).violation());
        assertThat(closed.check()).isEqualTo("Opens");
        assertThat(closed.detail())
                .isEqualTo("BrokenLog does not open: java.lang.IllegalArgumentException in stores.BrokenLog.<init>, "
                        + "no such format");
    }
}
