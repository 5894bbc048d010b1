package dev.ariadne.sim.linux.process;

import dev.ariadne.sim.linux.abi.Limit;
import dev.ariadne.sim.linux.abi.User;
import dev.ariadne.sim.linux.file.Description;
import dev.ariadne.sim.linux.file.Descriptors;
import dev.ariadne.sim.linux.file.GeneratedInode;
import dev.ariadne.sim.linux.file.Inode;
import dev.ariadne.sim.linux.file.Volume;
import dev.ariadne.sim.linux.net.SocketTables;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The file system {@code /proc}. It adds the processes of this boot to the machine's files that describe the computer. */
public final class ProcessFiles {
    public static final long TICK_NANOS = 10_000_000;

    // Memory is not accounted, so every process reports the same sizes.
    private static final long VIRTUAL_KB = 2 << 20;
    private static final long RESIDENT_KB = 64 << 10;
    private static final int PAGE_KB = 4;

    private static final List<String> ENTRIES = List.of(
            "cgroup",
            "cmdline",
            "comm",
            "cwd",
            "environ",
            "exe",
            "fd",
            "limits",
            "maps",
            "mountinfo",
            "mounts",
            "net",
            "root",
            "stat",
            "statm",
            "status",
            "task");

    private final Kernel kernel;

    public ProcessFiles(Kernel kernel) {
        this.kernel = kernel;
    }

    public Inode root() throws IOException {
        Inode ofMachine = kernel.files.ofMachine("/proc");
        return GeneratedInode.directory(
                "/proc",
                () -> Stream.concat(
                                Stream.concat(
                                        kernel.processes.keySet().stream().map(String::valueOf), Stream.of("net")),
                                ofMachine.list().stream().filter(name -> numberIn(name) < 0))
                        .toList(),
                name -> {
                    if (name.equals("self")) {
                        return GeneratedInode.link("/proc/self", String::valueOf);
                    } else if (name.equals("net")) {
                        return GeneratedInode.link("/proc/net", process -> "self/net");
                    } else if (numberIn(name) < 0) {
                        return ofMachine.lookUp(name);
                    }
                    LinuxProcess process = kernel.processes.get(numberIn(name));
                    return process == null ? null : directory("/proc/" + name, process, process.id);
                });
    }

    /** Returns the ID of the process that a directory describes, or -1 for any other inode. */
    public static int processOf(Inode inode) {
        String path = String.valueOf(inode.path());
        return path.startsWith("/proc/") ? numberIn(path.substring("/proc/".length())) : -1;
    }

    /** Returns the number that a name consists of, or -1. */
    private static int numberIn(String name) {
        return name.length() < 10 && name.chars().allMatch(digit -> digit >= '0' && digit <= '9')
                ? Integer.parseInt(name)
                : -1;
    }

    private Inode directory(String path, LinuxProcess process, int thread) {
        return GeneratedInode.directory(path, () -> ENTRIES, name -> entry(path + "/" + name, name, process, thread));
    }

    private @Nullable Inode entry(String path, String name, LinuxProcess process, int thread) {
        return switch (name) {
            case "cgroup" -> GeneratedInode.text(path, () -> "0::/\n");
            case "cmdline" ->
                GeneratedInode.text(path, () -> process.hasExited() ? "" : terminated(process.program.arguments()));
            case "comm" -> GeneratedInode.text(path, () -> name(process, thread) + "\n");
            case "cwd" -> GeneratedInode.reference(path, process.directory);
            case "environ" -> GeneratedInode.text(path, () -> terminated(process.program.environment()));
            case "exe" -> GeneratedInode.reference(path, process.program.file());
            case "fd" -> descriptors(path, process.descriptors);
            case "limits" -> GeneratedInode.text(path, () -> limits(process.limits));
            case "maps" -> GeneratedInode.text(path, () -> maps(process));
            case "mountinfo" -> GeneratedInode.text(path, () -> mounts(true));
            case "mounts" -> GeneratedInode.text(path, () -> mounts(false));
            case "net" -> socketTables(path);
            case "root" -> GeneratedInode.reference(path, kernel.files.mounts.root);
            case "stat" -> GeneratedInode.text(path, () -> stat(process, thread));
            case "statm" ->
                GeneratedInode.text(path, () -> VIRTUAL_KB / PAGE_KB + " " + RESIDENT_KB / PAGE_KB + " 0 1 0 0 0\n");
            case "status" -> GeneratedInode.text(path, () -> status(process, thread));
            case "task" ->
                GeneratedInode.directory(
                        path,
                        () -> process.tasks.stream()
                                .map(task -> String.valueOf(task.id))
                                .toList(),
                        id -> find(process, numberIn(id))
                                .map(task -> directory(path + "/" + id, process, task.id))
                                .orElse(null));
            default -> null;
        };
    }

    private static Optional<Task> find(LinuxProcess process, int thread) {
        return process.tasks.stream().filter(task -> task.id == thread).findFirst();
    }

    private static String name(LinuxProcess process, int thread) {
        return find(process, thread).map(Task::name).orElse(process.name());
    }

    private static String terminated(List<String> words) {
        return words.stream().map(word -> word + "\0").collect(Collectors.joining());
    }

    private Inode descriptors(String path, Descriptors descriptors) {
        return GeneratedInode.directory(
                path, () -> descriptors.numbers().stream().map(String::valueOf).toList(), name -> {
                    Description file = descriptors.find(numberIn(name));
                    return file == null
                            ? null
                            : GeneratedInode.reference(path + "/" + name, kernel.files.inodeOf(file));
                });
    }

    private Inode socketTables(String path) {
        return GeneratedInode.directory(
                path,
                () -> SocketTables.NAMES,
                name -> SocketTables.NAMES.contains(name)
                        ? GeneratedInode.text(path + "/" + name, () -> socketTable(name))
                        : null);
    }

    private String socketTable(String name) {
        List<Description> open = kernel.processes.values().stream()
                .flatMap(process -> process.descriptors.numbers().stream().map(process.descriptors::find))
                .distinct()
                .toList();
        return new SocketTables(open, file -> kernel.files.inodeOf(file).number()).text(name);
    }

    private static String state(LinuxProcess process) {
        return process.hasExited() ? "Z (zombie)" : process.isStopped() ? "T (stopped)" : "S (sleeping)";
    }

    private static String stat(LinuxProcess process, int thread) {
        String noTerminalOrFaults = "0 -1 0 0 0 0 0";
        String times = process.processorClock.now() / TICK_NANOS + " 0 " + process.childrenCpuNanos / TICK_NANOS + " 0";
        int niceness = find(process, thread).map(task -> task.niceness).orElse(0);
        String scheduling =
                (20 + niceness) + " " + niceness + " " + process.tasks.size() + " 0 " + process.startNanos / TICK_NANOS;
        String memory = VIRTUAL_KB * 1024 + " " + RESIDENT_KB / PAGE_KB + " " + Long.toUnsignedString(Limit.INFINITY);
        String identity = process.parentId() + " " + process.group + " " + process.session;
        return thread + " (" + name(process, thread) + ") " + state(process).charAt(0) + " "
                + String.join(" ", identity, noTerminalOrFaults, times, scheduling, memory) + " 0".repeat(27) + "\n";
    }

    private String status(LinuxProcess process, int thread) {
        String ids = ("\t" + User.ID).repeat(4);
        return String.join(
                "\n",
                "Name:\t" + name(process, thread),
                "Umask:\t0" + Integer.toOctalString(01000 | process.umask).substring(1),
                "State:\t" + state(process),
                "Tgid:\t" + process.id,
                "Pid:\t" + thread,
                "PPid:\t" + process.parentId(),
                "TracerPid:\t0",
                "Uid:" + ids,
                "Gid:" + ids,
                "VmSize:\t" + VIRTUAL_KB + " kB",
                "VmHWM:\t" + RESIDENT_KB + " kB",
                "VmRSS:\t" + RESIDENT_KB + " kB",
                "VmSwap:\t0 kB",
                "Threads:\t" + process.tasks.size(),
                "SigIgn:\t%016x".formatted(process.actions.ignored()),
                "SigCgt:\t%016x".formatted(process.actions.handled()),
                "Cpus_allowed:\t" + Long.toHexString(-1L >>> -kernel.processors),
                "Cpus_allowed_list:\t0" + (kernel.processors == 1 ? "" : "-" + (kernel.processors - 1)),
                "");
    }

    private static String limits(Limits limits) {
        return row("Limit", "Soft Limit", "Hard Limit", "Units")
                + row("Max cpu time", limits.get(Limit.RLIMIT_CPU), "seconds")
                + row("Max file size", limits.get(Limit.RLIMIT_FSIZE), "bytes")
                + row("Max data size", limits.get(Limit.RLIMIT_DATA), "bytes")
                + row("Max stack size", limits.get(Limit.RLIMIT_STACK), "bytes")
                + row("Max processes", limits.get(Limit.RLIMIT_NPROC), "processes")
                + row("Max open files", limits.get(Limit.RLIMIT_NOFILE), "files")
                + row("Max address space", limits.get(Limit.RLIMIT_AS), "bytes");
    }

    private static String row(String name, Limit limit, String unit) {
        return row(name, amount(limit.soft()), amount(limit.hard()), unit);
    }

    private static String row(String name, String soft, String hard, String unit) {
        return String.format(Locale.ROOT, "%-25s %-20s %-20s %-10s\n", name, soft, hard, unit);
    }

    private static String amount(long value) {
        return value == Limit.INFINITY ? "unlimited" : Long.toUnsignedString(value);
    }

    /** Omits the real devices and inodes, and the names of files in memory. */
    private static String maps(LinuxProcess process) throws IOException {
        return process.regions().stream()
                .map(region -> "%08x-%08x %s %08x 00:00 0 %s\n"
                        .formatted(
                                region.start(),
                                region.end(),
                                region.permissions(),
                                region.offset(),
                                region.name().endsWith(" (deleted)") ? "" : region.name()))
                .collect(Collectors.joining());
    }

    private String mounts(boolean hasDetails) {
        StringBuilder text = new StringBuilder();
        List<Inode> roots =
                kernel.files.mounts.roots().filter(Inode::isDirectory).toList();
        for (int i = 0; i < roots.size(); i++) {
            Volume volume = roots.get(i).volume();
            String path = roots.get(i).describe().replace(" ", "\\040");
            String access = volume == Volume.INSTALLED ? "ro" : "rw";
            text.append(
                    hasDetails
                            ? String.join(
                                    " ",
                                    (i + 1) + " 1 0:" + volume.device + " /",
                                    path,
                                    access,
                                    "-",
                                    volume.type,
                                    volume.source,
                                    access)
                            : String.join(" ", volume.source, path, volume.type, access, "0 0"));
            text.append('\n');
        }
        return text.toString();
    }
}
