package dev.ariadne.sim.machine;

import dev.ariadne.sim.file.SystemFiles;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.socket.HostNames;
import dev.ariadne.sim.world.Draws;
import java.io.OutputStream;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The virtual files of a Linux host that has 4 GiB of memory, and runs one JVM with a heap of 1 GiB. */
final class LinuxFiles {
    private static final long BOOT_SECONDS = 1_767_225_600;
    private static final long NANOS_PER_TICK = 10_000_000;
    private static final String MOUNTS = """
            /dev/sda / ext4 rw,relatime 0 0
            udev /dev devtmpfs rw,nosuid 0 0
            proc /proc proc rw,nosuid,nodev,noexec 0 0
            sysfs /sys sysfs rw,nosuid,nodev,noexec 0 0
            """;

    private final SystemFiles files = new SystemFiles();
    private final Machine machine;
    private final ThreadedHost host;
    private final int processors;

    private LinuxFiles(Machine machine, ThreadedHost host) {
        this.machine = machine;
        this.host = host;
        processors = machine.body().processors();
    }

    static SystemFiles of(
            Machine machine,
            ThreadedHost host,
            OutputStream out,
            OutputStream err,
            Supplier<List<String>> descriptors) {
        LinuxFiles linux = new LinuxFiles(machine, host);
        linux.devices(out, err);
        linux.configuration();
        linux.hardware();
        linux.kernel();
        linux.process(descriptors);
        return linux.files;
    }

    private void devices(OutputStream out, OutputStream err) {
        OutputStream discard = OutputStream.nullOutputStream();
        Draws random = host.draws("file.random");
        files.device("/dev/null", null, discard);
        files.device("/dev/zero", bytes -> {}, discard);
        files.device("/dev/random", random::nextBytes, discard);
        files.device("/dev/urandom", random::nextBytes, discard);
        files.device("/dev/stdin", null, discard);
        files.device("/dev/stdout", null, out);
        files.device("/dev/stderr", null, err);
        files.text("/proc/sys/kernel/random/uuid", () -> uuid(random) + "\n");
    }

    private static UUID uuid(Draws draws) {
        return new UUID((draws.nextLong() & ~0xf000L) | 0x4000, draws.nextLong() >>> 2 | Long.MIN_VALUE);
    }

    private void configuration() {
        files.text("/etc/hosts", () -> {
            StringBuilder text = new StringBuilder("127.0.0.1\tlocalhost\n::1\tip6-localhost ip6-loopback\n");
            machine.machines()
                    .names()
                    .all()
                    .forEach((name, address) -> text.append(address.getHostAddress() + "\t" + name + "\n"));
            return text.toString();
        });
        files.text("/etc/resolv.conf", "nameserver " + HostNames.NAME_SERVER + "\n");
        files.text("/etc/hostname", machine.name() + "\n");
        files.text(
                "/etc/os-release",
                "PRETTY_NAME=\"Ariadne Linux 1\"\nNAME=\"Ariadne Linux\"\nID=ariadne\nVERSION=\"1\"\nVERSION_ID=\"1\"\n");
        files.text("/etc/timezone", "Etc/UTC\n");
        files.link("/etc/mtab", "/proc/mounts");
    }

    private void hardware() {
        files.text("/proc/cpuinfo", () -> forEachProcessor(this::processor));
        files.text("/proc/meminfo", """
                MemTotal:        4194304 kB
                MemFree:         3145728 kB
                MemAvailable:    3145728 kB
                Buffers:               0 kB
                Cached:                0 kB
                SwapTotal:             0 kB
                SwapFree:              0 kB
                HugePages_Total:       0
                Hugepagesize:       2048 kB
                """);
        for (String state : List.of("online", "possible", "present")) {
            files.text("/sys/devices/system/cpu/" + state, processorRange() + "\n");
        }
        files.text("/sys/kernel/mm/transparent_hugepage/enabled", "always [madvise] never\n");
        files.text("/sys/block/sda/queue/rotational", "0\n");
    }

    private String forEachProcessor(IntFunction<String> text) {
        return IntStream.range(0, processors).mapToObj(text).collect(Collectors.joining());
    }

    private String processorRange() {
        return processors == 1 ? "0" : "0-" + (processors - 1);
    }

    private String processor(int number) {
        return "processor\t: " + number + "\nvendor_id\t: Ariadne\nmodel name\t: Simulated CPU\ncpu MHz\t\t: 2000.000\n"
                + "physical id\t: 0\nsiblings\t: " + processors + "\ncore id\t\t: " + number + "\ncpu cores\t: "
                + processors + "\nflags\t\t: fpu lm\n\n";
    }

    private void kernel() {
        files.text("/proc/version", "Linux version 6.1.0 (ariadne) #1 SMP\n");
        files.text("/proc/loadavg", () -> "0.00 0.00 0.00 1/" + threads() + " " + processId() + "\n");
        files.text("/proc/uptime", () -> seconds(ticks()) + " " + seconds(processors * ticks()) + "\n");
        files.text(
                "/proc/stat",
                () -> times("cpu ", processors * ticks()) + forEachProcessor(number -> times("cpu" + number, ticks()))
                        + "intr 0\nctxt 0\nbtime " + BOOT_SECONDS
                        + "\nprocesses 1\nprocs_running 1\nprocs_blocked 0\n");
        files.link("/proc/mounts", "/proc/self/mounts");
        setting("kernel/hostname", machine.name());
        setting("kernel/ostype", "Linux");
        setting("kernel/osrelease", "6.1.0");
        setting("kernel/pid_max", "4194304");
        setting("fs/file-max", "1048576");
        setting("net/core/somaxconn", "4096");
        setting("net/ipv4/tcp_fastopen", "0");
        setting("vm/max_map_count", "1048576");
        setting("vm/overcommit_memory", "0");
        setting("vm/swappiness", "60");
    }

    private void setting(String name, String value) {
        files.text("/proc/sys/" + name, value + "\n");
    }

    private void process(Supplier<List<String>> descriptors) {
        long id = processId();
        long started = ticks();
        String self = "/proc/" + id;
        files.link("/proc/self", self);
        files.directory(self + "/fd", descriptors);
        files.text(self + "/mounts", MOUNTS);
        files.text(self + "/mountinfo", "1 0 8:0 / / rw,relatime - ext4 /dev/sda rw\n");
        files.text(self + "/cgroup", "0::/\n");
        files.text(self + "/comm", "java\n");
        files.text(self + "/cmdline", "java\0");
        files.text(self + "/statm", "524288 262144 0 1 0 262144 0\n");
        files.text(
                self + "/stat",
                () -> id + " (java) S 1 " + id + " " + id + " 0 -1 0 0 0 0 0 0 0 0 0 20 0 " + threads() + " 0 "
                        + started + " 2147483648 262144 18446744073709551615" + " 0".repeat(27) + "\n");
        files.text(
                self + "/status",
                () -> "Name:\tjava\nUmask:\t0022\nState:\tS (sleeping)\nTgid:\t" + id + "\nPid:\t" + id
                        + "\nPPid:\t1\nUid:\t1000\t1000\t1000\t1000\nGid:\t1000\t1000\t1000\t1000\nVmSize:\t 2097152 kB\n"
                        + "VmHWM:\t 1048576 kB\nVmRSS:\t 1048576 kB\nVmSwap:\t       0 kB\nThreads:\t" + threads()
                        + "\nCpus_allowed:\t" + Long.toHexString(-1L >>> -processors) + "\nCpus_allowed_list:\t"
                        + processorRange() + "\n");
        files.text(self + "/limits", """
                Limit                     Soft Limit           Hard Limit           Units
                Max cpu time              unlimited            unlimited            seconds
                Max file size             unlimited            unlimited            bytes
                Max stack size            8388608              unlimited            bytes
                Max processes             65536                65536                processes
                Max open files            65536                65536                files
                Max locked memory         8388608              8388608              bytes
                Max address space         unlimited            unlimited            bytes
                """);
    }

    private long processId() {
        return host.processId();
    }

    private static int threads() {
        Guest guest = Guest.of(Thread.currentThread());
        return guest == null ? 1 : guest.threads().size();
    }

    private long ticks() {
        return host.worldNow() / NANOS_PER_TICK;
    }

    private static String seconds(long ticks) {
        return ticks / 100 + "." + ticks / 10 % 10 + ticks % 10;
    }

    private static String times(String processor, long idleTicks) {
        return processor + " 0 0 0 " + idleTicks + " 0 0 0 0 0 0\n";
    }
}
