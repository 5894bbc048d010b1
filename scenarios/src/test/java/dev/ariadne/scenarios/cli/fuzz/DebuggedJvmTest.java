package dev.ariadne.scenarios.cli.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.scenarios.cli.Main;
import java.io.IOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a replay halts for a debugger, as {@code docs/debugging.md} describes. */
@Tag("live")
@Tag("rotated")
class DebuggedJvmTest {
    private static final Path BIN = Path.of(System.getProperty("java.home"), "bin");

    @TempDir
    Path folder;

    @Timeout(120)
    @Test
    void jdb_finds_the_code_that_handles_an_event() throws Exception {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Path plan = Path.of("bugs/lease-from-answer.plan");
        List<String> replay = new ArrayList<>(List.of(BIN.resolve("java").toString()));
        replay.addAll(
                List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Main.class.getName()));
        replay.addAll(List.of("replay", "--plan", plan.toString(), "--stop-at", "117", "--debug-port", "" + port));
        Process replayed = start("replay", replay);
        says("replay", "attach: jdb -attach 127.0.0.1:" + port);
        Process debugger = start("jdb", List.of(BIN.resolve("jdb").toString(), "-attach", "127.0.0.1:" + port));
        says("jdb", "Breakpoint.halt()");
        try (Writer commands = debugger.outputWriter()) {
            // jdb reports a halt shortly before it knows which thread has halted.
            while (!hasSaid("jdb", "SimNetwork.arrive")) {
                commands.write("where\n");
                commands.flush();
                Thread.sleep(100);
            }
            commands.write("cont\n");
        }
        assertThat(replayed.waitFor()).isZero();
        assertThat(folder.resolve("replay")).content().contains("halted at event 117: ", "PASSED");
        debugger.waitFor();
    }

    private Process start(String name, List<String> command) throws Exception {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name).toFile())
                .start();
    }

    private void says(String name, String text) throws Exception {
        while (!hasSaid(name, text)) {
            Thread.sleep(20);
        }
    }

    private boolean hasSaid(String name, String text) throws IOException {
        return Files.readString(folder.resolve(name)).contains(text);
    }
}
