package dev.ariadne.scenarios.lab.determinism;

import dev.ariadne.kvstore.cli.BaseCommand;
import dev.ariadne.scenarios.cli.support.ScenarioChoice;
import dev.ariadne.sim.harness.Excerpt;
import dev.ariadne.sim.harness.Excerpt.Stretch;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The child process of a {@link TwinJvm}. It reads one request per line until its input ends. */
@Command(name = "twin", hidden = true)
public final class TwinCommand extends BaseCommand implements Callable<Integer> {
    @Mixin
    private ScenarioChoice choice = new ScenarioChoice();

    @Parameters(index = "0")
    @SuppressWarnings("NullAway.Init") // set by picocli
    private String scenario;

    @Override
    public Integer call() throws IOException {
        ProcessHandle.current().parent().ifPresent(TwinCommand::endWith);
        PrintWriter out = out();
        RunEnvironment here = ProveCommand.here(choice.find(scenario));
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ", -1);
            if (words[0].equals("order")) {
                out.println(setOrder());
            } else if (words[0].equals("run")) {
                RunEnvironment.Seeds seeds = new RunEnvironment.Seeds(
                        Long.parseLong(words[1]), Long.parseLong(words[2]), Boolean.parseBoolean(words[3]));
                here.run(seeds, Integer.parseInt(words[4]), fingerprint -> out.println(fingerprint.toText()));
            } else {
                Stretch stretch =
                        new Stretch(Long.parseLong(words[2]), Long.parseLong(words[3]), Boolean.parseBoolean(words[4]));
                print(out, here.excerpt(Long.parseLong(words[1]), stretch));
            }
        }
        return 0;
    }

    /** Returns a text that shows the direction in which this JVM iterates over the JDK's immutable sets. */
    static String setOrder() {
        return Set.of(1, 2).toString();
    }

    /**
     * Makes this JVM exit when its parent process exits. A parent that is killed cannot stop this JVM, which would
     * otherwise keep working.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // no caller needs the result
    private static void endWith(ProcessHandle parent) {
        parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
    }

    private static void print(PrintWriter out, Excerpt excerpt) {
        out.println(excerpt.whole().toText());
        out.println(excerpt.lines().size());
        for (Excerpt.Line line : excerpt.lines()) {
            out.println(line.record() + " " + HexFormat.of().toHexDigits(line.hash()) + " "
                    + line.stack().size() + " " + line.text());
            line.stack().forEach(out::println);
        }
    }
}
