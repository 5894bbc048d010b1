package dev.ariadne.sim.linux.server;

import dev.ariadne.sim.file.UsedFiles;
import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.file.AccessRecorder;
import dev.ariadne.sim.linux.file.FileAccess;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Launch;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.TestClasses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A program that creates the schema of a database. */
public record MigrationProgram(ClassLoader classes, Launch launch) {
    private static final Duration MIGRATION_TIME_MAX = Duration.ofMinutes(10);
    private static final int LOG_LINES = 12;

    public static MigrationProgram of(Class<?> mainClass, String... arguments) {
        ClassLoader classes = TestClasses.origin(mainClass.getClassLoader());
        return new MigrationProgram(
                classes, new Launch(JavaProgram.of(mainClass.getName(), classes), List.of(arguments)));
    }

    public static MigrationProgram of(JavaProgram program, String... arguments) {
        return new MigrationProgram(TestClasses.defaultOrigin(), new Launch(program, List.of(arguments)));
    }

    /** Runs the program in a simulation that has the server "db", and fails the run unless the program succeeds. */
    public void run(Sim sim) {
        sim.awaitReady();
        Machine program = ServerHarness.of(sim).machine("migration", classes);
        UsedFiles used = launch.startOn(program);
        ServerHarness.of(sim).runUntil(() -> program.exitStatus().isPresent(), MIGRATION_TIME_MAX);
        if (program.exitStatus().orElse(-1) != 0) {
            String outcome = program.isUp()
                    ? " did not exit within " + MIGRATION_TIME_MAX.toMinutes() + " simulated minutes."
                    : " exited with status " + program.exitStatus().orElseThrow() + ".";
            List<String> lines = program.log()
                    .lines()
                    .filter(line -> !line.matches("\\s+(at|\\.\\.\\.) .*"))
                    .toList();
            throw ServerHarness.of(sim)
                    .fail(launch
                            + outcome
                            + lines.stream()
                                    .skip(Math.max(0, lines.size() - LOG_LINES))
                                    .map(line -> "\n  " + line)
                                    .collect(Collectors.joining()));
        }
        recordAccesses(used, AccessRecorder.of(sim.world().trace()));
    }

    /** Makes the saved result depend on the files that the program has used, unless its key already covers them. */
    private void recordAccesses(UsedFiles used, Consumer<FileAccess> recorder) {
        List<Path> covered = launch.files();
        for (Path path : used.accessed()) {
            if (covered.stream().noneMatch(path::startsWith)) {
                recorder.accept(new FileAccess(FileAccess.Kind.LOOKUP, path));
                if (Files.isRegularFile(path)) {
                    recorder.accept(new FileAccess(FileAccess.Kind.READ, path));
                }
            }
        }
        used.listed().forEach(directory -> recorder.accept(new FileAccess(FileAccess.Kind.READ, directory)));
    }
}
