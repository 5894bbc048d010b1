package planted;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.MoreFiles;
import dev.ariadne.sim.disk.DiskModel;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Task;
import java.io.FileWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.logging.FileHandler;
import java.util.logging.Logger;

/** Failing runs in which programs lose files in different ways. {@link CausesTest} checks their explanations. */
class FileBugs {
    private static final Path DATA = Path.of("data.db");

    /** Runs code on a machine that starts with a durable file, and then cuts the machine's power. */
    private static Machine losePowerAfter(Sim sim, DiskModel model, Task code) {
        sim.diskModel(model);
        Machine machine = sim.server("db", () -> {
            code.run();
            Thread.sleep(10_000);
        });
        machine.write("data.db", "");
        sim.runFor(ofMillis(500));
        machine.powerOff();
        return machine;
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    private static void writeHarmlessFiles() throws IOException {
        Files.writeString(Path.of("server.log"), "INFO stored row-2\n", CREATE, APPEND);
        Files.writeString(Files.createTempFile("sort", ".tmp"), "row-2");
    }

    void channel_on_an_executor(Sim sim) {
        Machine db = losePowerAfter(sim, DiskModel.EXT4, () -> {
            FileChannel channel = FileChannel.open(DATA, WRITE);
            channel.write(UTF_8.encode("row-1\n"));
            channel.force(false); // cause: last sync
            Callable<Long> append = () -> channel.write(new ByteBuffer[] {UTF_8.encode("row-2\n")}); // cause: channel
            Executors.newSingleThreadExecutor().submit(append).get();
            writeHarmlessFiles();
        });
        assertThat(db.read("data.db")).contains("row-2");
    }

    void asynchronous_channel(Sim sim) {
        Machine db = losePowerAfter(sim, DiskModel.EXT4, () -> {
            AsynchronousFileChannel channel = AsynchronousFileChannel.open(DATA, WRITE);
            channel.write(UTF_8.encode("row-1\n"), 0).get(); // cause: asynchronous
        });
        assertThat(db.read("data.db")).contains("row-1");
    }

    void mapped_file(Sim sim) {
        Machine db = losePowerAfter(sim, DiskModel.EXT4, () -> {
            FileChannel channel = FileChannel.open(DATA, READ, WRITE);
            ByteBuffer memory = channel.map(FileChannel.MapMode.READ_WRITE, 0, 8_192); // cause: map
            channel.force(true);
            memory.put(5_000, "row-1".getBytes(UTF_8));
        });
        assertThat(db.read("data.db").contains("row-1")).isTrue();
    }

    void flushed_writer(Sim sim) {
        Machine db = losePowerAfter(sim, DiskModel.EXT4, () -> {
            Writer out = Files.newBufferedWriter(DATA);
            out.write("row-1\n");
            out.flush(); // cause: flush
        });
        assertThat(db.read("data.db")).contains("row-1");
    }

    void write_by_a_library_and_power_loss_after_a_kill(Sim sim) {
        sim.diskModel(DiskModel.EXT4);
        Machine db = sim.server("db", () -> {
            MoreFiles.asCharSink(DATA, UTF_8).write("row-1\n"); // cause: library
            Thread.sleep(10_000);
        });
        db.write("data.db", "");
        sim.runFor(ofMillis(500));
        db.kill();
        sim.runFor(ofMillis(500));
        db.powerOff();
        assertThat(db.read("data.db")).contains("row-1");
    }

    void unflushed_writers(Sim sim) {
        Machine db = sim.server("db", () -> {
            try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(DATA)); // cause: buffer
                    Writer log = new FileWriter("server.log", UTF_8)) {
                out.println("row-1");
                log.write("INFO stored row-1\n");
                Thread.sleep(10_000);
            }
        });
        sim.runFor(ofMillis(500));
        db.kill();
        assertThat(db.read("data.db")).contains("row-1");
    }

    void unflushed_file_writer_at_exit(Sim sim) {
        Writer[] kept = new Writer[1];
        Machine db = sim.server("db", () -> {
            kept[0] = new FileWriter("data.db", UTF_8); // cause: file writer
            kept[0].write("row-1\n");
        });
        sim.runFor(ofMillis(500));
        assertThat(db.read("data.db")).contains("row-1");
    }

    void rename_before_sync(Sim sim) {
        sim.diskModel(DiskModel.XFS);
        Machine db = sim.server("db", Epoch.class);
        sim.runFor(ofMillis(500));
        db.powerOff();
        db.start();
        sim.runFor(ofMillis(500));
        assertThat(db.isUp()).isTrue();
    }

    /** Counts its starts in a file. */
    public static final class Epoch {
        private Epoch() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            Path file = Path.of("epoch");
            int last = Files.exists(file) ? Integer.parseInt(Files.readString(file)) : 0; // cause: parse
            Path temporary = Files.writeString(Path.of("epoch.tmp"), Integer.toString(last + 1));
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE); // cause: early rename
            sync(Path.of("."));
            Thread.sleep(10_000);
        }
    }

    void data_and_a_log_are_lost_together(Sim sim) {
        sim.diskModel(DiskModel.EXT4);
        List<Integer> sizesAtStart = new ArrayList<>();
        Machine db = sim.server("db", () -> {
            Logger log = Logger.getAnonymousLogger();
            log.addHandler(new FileHandler("shop.log", true));
            sizesAtStart.add(Files.exists(DATA) ? Files.readAllLines(DATA).size() : 0);
            log.info("adding a row");
            Files.writeString(DATA, "row\n", CREATE, APPEND); // cause: beside a log
            Thread.sleep(10_000);
        });
        sim.runFor(ofMillis(500));
        db.powerOff();
        db.start();
        sim.runFor(ofMillis(500));
        assertThat(sizesAtStart).containsExactly(0, 1);
    }

    void creation_without_directory_sync(Sim sim) {
        Machine db = losePowerAfter(sim, DiskModel.EXT4, () -> {
            writeHarmlessFiles();
            Files.createFile(Path.of("_SUCCESS")); // cause: create
        });
        assertThat(db.list("/")).contains("_SUCCESS");
    }

    void deletion_without_directory_sync(Sim sim) {
        Machine db = losePowerAfter(sim, DiskModel.EXT4, () -> Files.delete(DATA)); // cause: delete
        assertThat(db.list("/")).doesNotContain("data.db");
    }

    void unrelated_failure_after_harmless_losses(Sim sim) {
        Machine db = losePowerAfter(sim, DiskModel.EXT4, () -> {
            Files.writeString(DATA, "row-2\n", SYNC);
            writeHarmlessFiles();
        });
        db.start();
        sim.runFor(ofMillis(500));
        assertThat(db.read("data.db")).contains("row-3");
    }
}
