import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Prints the CPU time of a few programs on the real kernel and on a machine. .ci/measure/linux-speed starts it in its own namespace of processes. */
public final class KernelCost {
    private static final int CALLS = 200_000;
    private static final String RABBITMQ = "/usr/lib/rabbitmq/bin/rabbitmq-server";
    private static final double TICKS_PER_SECOND = 100;

    /** The positions of utime and cstime in /proc/PID/stat, counted from the field after the command. */
    private static final int FIRST_TIME_FIELD = 11;

    private static final int LAST_TIME_FIELD = 14;

    private KernelCost() {}

    /** The argument is an empty folder for the data of the real programs. */
    public static void main(String[] arguments) throws Exception {
        PostgresCost.print();
        String copy = "dd if=/dev/zero of=/dev/null bs=1 count=" + CALLS / 2 + " && echo finished";
        onMachine(copy, "finished"); // warms up the JVM
        System.out.printf("%-28s %10s %10s %7s%n", "CPU time", "Linux", "machine", "ratio");
        print("one read or write", "us", 1e6 / CALLS * onLinux(copy, "finished", arguments[0]), 1e6 / CALLS * onMachine(copy, "finished"));

        if (Files.isExecutable(Path.of(RABBITMQ))) {
            compareRabbitMq(arguments[0]);
        } else {
            System.out.println("RabbitMQ's boot was not measured; run 'apt-get install rabbitmq-server' as root.");
        }
        System.exit(0);
    }

    private static void compareRabbitMq(String home) throws IOException {
        String rabbit = """
                export RABBITMQ_NODENAME=rabbit@localhost RABBITMQ_MNESIA_BASE=$HOME/data RABBITMQ_LOG_BASE=$HOME/log
                export RABBITMQ_ENABLED_PLUGINS_FILE=$HOME/plugins
                exec %s
                """.formatted(RABBITMQ);
        String ready = "completed with";
        double linux = onLinux(rabbit, ready, home);
        print("RabbitMQ's boot, cold JVM", "s", linux, onMachine(rabbit, ready));
        print("RabbitMQ's boot, warm JVM", "s", linux, onMachine(rabbit, ready));
    }

    static void print(String subject, String unit, double linux, double machine) {
        System.out.printf("%-28s %7.1f %-2s %7.1f %-2s %7.1f%n", subject, linux, unit, machine, unit, machine / linux);
    }

    /** Runs a script until it prints a text, and returns the CPU time in seconds. */
    private static double onLinux(String script, String lastText, String home) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", script).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", "/usr/bin:/bin", "LANG", "C.UTF-8", "HOME", home));
        double before = cpuSeconds();
        Process process = builder.start();
        if (process.inputReader().lines().noneMatch(line -> line.contains(lastText))) {
            throw new IllegalStateException("This script has failed on Linux: " + script);
        }
        double seconds = cpuSeconds() - before;
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        return seconds;
    }

    private static double onMachine(String script, String lastText) throws IOException {
        return cpuSecondsOf(
                sim -> {
                    Machine box = sim.server("box", Linux.program("sh"), "-c", "(" + script + ") && sleep 1000");
                    box.readyOnLog(lastText);
                    sim.awaitReady();
                },
                1);
    }

    static double cpuSecondsOf(Simulation simulation, long seed) throws IOException {
        double before = cpuSeconds();
        Sim run = Sim.play(simulation, seed, Budget.USUAL, new Trace());
        if (run.violation() != null) {
            throw new IllegalStateException(run.violation().detail());
        }
        return cpuSeconds() - before;
    }

    /** Returns the CPU time of all processes in this namespace, including those that have ended. */
    static double cpuSeconds() throws IOException {
        long ticks = 0;
        for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
            Path file = Path.of("/proc/" + process.pid() + "/stat");
            String stat;
            try {
                stat = Files.readString(file);
            } catch (IOException e) {
                return cpuSeconds(); // the process has just ended, and its time has moved to its parent
            }
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
            for (int field = FIRST_TIME_FIELD; field <= LAST_TIME_FIELD; field++) {
                ticks += Long.parseLong(fields[field]);
            }
        }
        return ticks / TICKS_PER_SECOND;
    }
}
