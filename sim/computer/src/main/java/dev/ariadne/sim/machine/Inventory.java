package dev.ariadne.sim.machine;

import dev.ariadne.sim.file.UsedFiles;
import dev.ariadne.sim.loading.ClassPath;
import dev.ariadne.sim.loading.ProgramSource;
import dev.ariadne.sim.machine.RealInput.Extent;
import dev.ariadne.sim.schedule.Steps;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** The machines of a run, with their programs and steps. The coverage report compares them with the tried faults. */
@Internal
public final class Inventory {
    private final List<Integer> machines = new ArrayList<>();
    private final Map<Integer, String> names = new TreeMap<>();
    private final Set<Integer> servers = new TreeSet<>();
    private final Set<Path> files = new LinkedHashSet<>();
    private final Set<ProgramSource> programs = new LinkedHashSet<>();
    private final Set<String> entryClasses = new TreeSet<>();
    private final Set<RealInput> declaredInputs = new LinkedHashSet<>();
    private final List<UsedFiles> usedFiles = new ArrayList<>();
    private final Steps allSteps = new Steps();

    private boolean recordsUsedFiles;

    public Inventory() {
        allSteps.openWindow(machines);
    }

    void addMachine(int id, String name) {
        machines.add(id);
        names.put(id, name);
    }

    void addProcess(String entryClass, ProgramSource program, @Nullable String nativeProgram) {
        entryClasses.add(entryClass);
        programs.add(program);
        files.addAll(program.classPathEntries());
        if (nativeProgram != null) {
            files.add(Path.of(nativeProgram));
        }
    }

    /** Declares a file that a process uses outside the file system of its machine, such as a library of a Linux program. */
    void addInput(RealInput input) {
        declaredInputs.add(input);
    }

    /** Records the real files that the processes use. Most runs omit this work, because their results are not saved. */
    public void recordUsedFiles() {
        recordsUsedFiles = true;
    }

    /** Returns the collector for a new process, or null if the run does not record the files. */
    @Nullable
    UsedFiles usedFilesOf(Body body) {
        if (!recordsUsedFiles) {
            return null;
        }
        UsedFiles used = body instanceof Body.Installed installed
                ? installed.installation().newUsedFiles()
                : new UsedFiles(missing -> false);
        usedFiles.add(used);
        return used;
    }

    /** Returns the programs and the real files on which the run depends. The files that its processes use are known only if it has recorded them. */
    public Set<RealInput> inputs() {
        Set<RealInput> all = new LinkedHashSet<>(declaredInputs);
        ClassPath.withReferences(List.copyOf(files)).forEach(path -> all.add(new RealInput(Extent.TREE, path)));
        for (UsedFiles used : usedFiles) {
            used.accessed().forEach(path -> all.add(new RealInput(Extent.ENTRY, path)));
            used.listed().forEach(path -> all.add(new RealInput(Extent.LISTING, path)));
        }
        return all;
    }

    void addServers(List<Integer> ids) {
        servers.addAll(ids);
    }

    public String nameOf(int machine) {
        return names.getOrDefault(machine, "node " + machine);
    }

    public boolean isServer(int machine) {
        return servers.contains(machine);
    }

    /** Returns the jars, class folders and native programs of all processes. */
    public Set<Path> files() {
        return Collections.unmodifiableSet(files);
    }

    public Set<ProgramSource> programs() {
        return Collections.unmodifiableSet(programs);
    }

    public Set<String> entryClasses() {
        return Collections.unmodifiableSet(entryClasses);
    }

    /** Returns all steps, including those outside the fault windows and on the machines that faults spare. Only the sweep's runs without faults record them. */
    public Steps allSteps() {
        return allSteps;
    }
}
