package dev.ariadne.sim.harness;

import dev.ariadne.sim.check.Gap;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultWindow;
import dev.ariadne.sim.nemesis.Faults;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reports a server that writes files in a fault window, although {@link Faults#usual} has found no open file and has chosen no disk faults. */
final class OmittedDiskFaults {
    private final List<FaultKind> kinds;
    private final Map<Machine, Long> writesBefore = new LinkedHashMap<>();

    /** Must be called when the window opens. */
    OmittedDiskFaults(@Nullable Faults requested, @Nullable Faults resolved, Collection<Machine> servers) {
        kinds = (requested == null || resolved == null) ? List.of() : FaultWindow.omittedDiskKinds(requested, resolved);
        for (Machine server : servers) {
            if (!kinds.isEmpty()
                    && RunningProcess.of(server)
                            .filter(process -> !process.isInfrastructure())
                            .isPresent()) {
                writesBefore.put(server, RunningProcess.diskWritesOf(server));
            }
        }
    }

    void report(Consumer<Gap> sink) {
        writesBefore.forEach((server, before) -> {
            if (RunningProcess.diskWritesOf(server) > before) {
                sink.accept(new Gap(
                        Gap.Kind.OMITTED_FAULTS,
                        "omitted disk faults",
                        server.name()
                                + " writes files, but Faults.usual() saw no open file and omitted disk faults. Add .and("
                                + kinds.stream().map(FaultKind::name).collect(Collectors.joining(", ")) + ")"));
            }
        });
    }
}
