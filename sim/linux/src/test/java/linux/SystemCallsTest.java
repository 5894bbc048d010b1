package linux;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the simulated system calls with those of the real kernel. */
@Tag("live")
@Tag("rotated")
class SystemCallsTest {
    @BeforeAll
    static void requireTracer() {
        Programs.require("sh");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "files",
                "locks",
                "mappings",
                "signals",
                "processes",
                "threads",
                "polling",
                "tcp",
                "datagrams",
                "unix_sockets",
                "inodes",
                "paths",
                "remapping",
                "pipes",
                "limits",
                "lifecycle",
                "socket_details"
            })
    void a_program_sees_the_same_results_as_on_the_real_kernel(String area, @TempDir Path folder) throws Exception {
        compare(Programs.compile("calls.c"), folder, area);
    }

    /** {@code .ci/checks/linux-conformance probes} compares all combinations of traps, actions and masks. */
    @Test
    void traps_of_the_tracer_keep_the_signal_state(@TempDir Path folder) throws Exception {
        compare(
                Programs.compile("probes.c"),
                folder,
                "traps",
                "rdtsc.once.blocked",
                "rdtsc.default.in_handler",
                "pause.handled.blocked",
                "loop.handled.blocked");
    }

    private static void compare(String program, Path folder, String... arguments) throws Exception {
        Process real = new ProcessBuilder(
                        Stream.concat(Stream.of(program), Stream.of(arguments)).toList())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String expected = new String(real.getInputStream().readAllBytes(), UTF_8);
        assertThat(real.waitFor()).isZero();
        assertThat(expected.lines()).hasSizeGreaterThan(3);

        for (long seed = 1; seed <= 3; seed++) {
            Programs.Result result = Programs.run(seed, program, arguments);
            assertThat(result.outcome()).isEqualTo("passed");
            assertThat(result.output()).isEqualTo(expected);
            assertThat(result.status()).isZero();
        }
    }
}
