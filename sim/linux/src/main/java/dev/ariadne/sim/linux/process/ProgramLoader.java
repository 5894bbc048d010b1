package dev.ariadne.sim.linux.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.linux.abi.Errno;
import dev.ariadne.sim.linux.abi.Names;
import dev.ariadne.sim.linux.abi.OpenFlags;
import dev.ariadne.sim.linux.abi.Stat;
import dev.ariadne.sim.linux.abi.User;
import dev.ariadne.sim.linux.file.Inode;
import dev.ariadne.sim.linux.file.RegularFile;
import dev.ariadne.sim.linux.file.Volume;
import dev.ariadne.sim.linux.tracer.Memory;
import dev.ariadne.sim.linux.tracer.MemoryFile;
import dev.ariadne.sim.linux.tracer.Tracer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Implements {@code execve}. The real kernel loads the program, from its installed file or from a copy in memory. */
public final class ProgramLoader {
    private static final int INTERPRETERS_MAX = 4;
    private static final int FIRST_LINE_BYTES = 256;

    private ProgramLoader() {}

    /** @param path the name by which the caller refers to the file */
    public static void execute(Task task, Inode file, String path, List<String> arguments, List<String> environment)
            throws IOException {
        List<String> words = new ArrayList<>(arguments);
        String name = path.substring(path.lastIndexOf('/') + 1);
        for (int depth = 0; ; depth++) {
            Errno.EACCES.unless(file.type() == Stat.S_IFREG);
            file.checkAccess(Stat.X_OK);
            RegularFile content = (RegularFile) file.open(OpenFlags.O_RDONLY);
            content.retain();
            try {
                List<String> interpreter = interpreter(content);
                if (interpreter.isEmpty()) {
                    load(task, content, new LinuxProcess.Program(file, name, words, environment));
                    return;
                }
                Errno.ELOOP.unless(depth < INTERPRETERS_MAX);
                words.subList(0, Math.min(1, words.size())).clear();
                words.add(0, path);
                words.addAll(0, interpreter);
                path = interpreter.get(0);
                file = task.process.resolve(path, true).existing();
            } finally {
                if (!task.thread().isKilled()) {
                    content.release();
                }
            }
        }
    }

    /** Returns the interpreter and its optional argument from the first line of a script, or an empty list for a binary file. */
    private static List<String> interpreter(RegularFile file) throws IOException {
        String start = Names.decode(file.readAt(0, FIRST_LINE_BYTES));
        if (start.startsWith("\177ELF")) {
            return List.of();
        }
        Errno.ENOEXEC.unless(start.startsWith("#!"));
        String line = start.substring(2).split("\n", 2)[0].replaceAll("^[ \t]+|[ \t]+$", "");
        Errno.ENOEXEC.unless(!line.isEmpty());
        return List.of(line.split("[ \t]+", 2));
    }

    private static void load(Task task, RegularFile content, LinuxProcess.Program program) throws IOException {
        Tracer tracer = task.kernel.tracer;
        Path real = content.realFile();
        if (real != null && content.inode.volume() == Volume.INSTALLED) {
            replaceProgram(task, real.toString(), program);
        } else {
            // The program can see the path that loads it, so that path must not contain the tracer's real ID.
            long descriptor;
            try (MemoryFile copy = tracer.newMemoryFile()) {
                content.copyTo(copy, 0, Long.MAX_VALUE);
                task.checkAlive();
                descriptor = Errno.check(tracer.open(task.realId, task.process.memory, copy.path));
            }
            try {
                replaceProgram(task, "/proc/self/fd/" + descriptor, program);
            } finally {
                task.realCall("close", descriptor);
            }
        }
        resetProcess(task, program);
    }

    private static void replaceProgram(Task task, String realPath, LinuxProcess.Program program) throws IOException {
        task.checkAlive();
        // The block holds the two arrays of pointers, the path, and then the strings.
        List<List<byte[]>> lists = Stream.of(program.arguments(), program.environment())
                .map(list -> list.stream().map(Names::encode).toList())
                .toList();
        byte[] path = realPath.getBytes(UTF_8);
        int pointerBytes =
                lists.stream().mapToInt(list -> 8 * (list.size() + 1)).sum();
        int textBytes = lists.stream()
                .flatMap(List::stream)
                .mapToInt(text -> text.length + 1)
                .sum();
        ByteBuffer block = Memory.struct(pointerBytes + path.length + 1 + textBytes);
        Errno.E2BIG.unless(block.capacity() <= Tracer.SCRATCH_BYTES);
        block.put(pointerBytes, path);
        long start = Tracer.SCRATCH_ADDRESS;
        int next = pointerBytes + path.length + 1;
        for (List<byte[]> list : lists) {
            for (byte[] text : list) {
                block.putLong(start + next).put(next, text);
                next += text.length + 1;
            }
            block.putLong(0);
        }
        RobustList.release(task);
        task.becomeOnlyThread();
        task.process.memory.write(start, block);
        Kernel kernel = task.kernel;
        long[] random = {kernel.entropy.nextLong(), kernel.entropy.nextLong()};
        long environment = start + 8L * (program.arguments().size() + 1);
        Errno.check(kernel.tracer.execute(task.realId, start + pointerBytes, start, environment, random, User.ID));
    }

    private static void resetProcess(Task task, LinuxProcess.Program program) {
        LinuxProcess process = task.process;
        process.closeMemory();
        process.memory = new Memory(process.realId);
        process.program = program;
        process.executions++;
        process.mapsDiskFiles = false;
        process.actions.resetHandlers();
        for (int id : List.copyOf(process.timers.keySet())) {
            if (id >= 0) {
                Objects.requireNonNull(process.timers.remove(id)).cancel();
            }
        }
        task.clearedAddress = 0;
        task.rename(program.name());
        process.descriptors.removeIf(process.descriptors::closesOnExec).forEach(process::close);
        process.changes.signal();
    }
}
