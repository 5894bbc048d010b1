import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.machine.Machine;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The probes of probes.c. A probe prints its observations, and passes if its output on a machine equals its output on Linux. */
record ProbeSuite(Path program) implements Suite {
    @Override
    public ProcessBuilder onLinux(String module) {
        return new ProcessBuilder(program.toString(), module).directory(program.getParent().toFile());
    }

    @Override
    public Machine onMachine(Sim sim, String module, List<String> tests) {
        String[] arguments = Stream.concat(Stream.of(module), tests.stream()).toArray(String[]::new);
        return sim.server("box", Linux.program(program.toString()), arguments);
    }

    @Override
    public Map<String, String> outcomes(String module, List<String> output, String ifUnfinished) {
        Map<String, String> outcomes = new LinkedHashMap<>();
        for (int i = 0; i < output.size(); i++) {
            if (output.get(i).startsWith("> ")) {
                boolean isFinished = i + 2 < output.size();
                outcomes.put(output.get(i).substring(2), isFinished ? output.get(i + 1) : ifUnfinished);
            }
        }
        return outcomes;
    }

    @Override
    public boolean isReference(String outcomeOnLinux) {
        return true;
    }

    @Override
    public boolean isComplete(List<String> output) {
        return output.contains("end");
    }
}
