package dev.ariadne.scenarios.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.cli.CommandLines;
import dev.ariadne.kvstore.cli.FileUse;
import dev.ariadne.scenarios.cli.Console;
import dev.ariadne.scenarios.cli.Main;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.ProcessBuilder.Redirect;
import java.lang.reflect.AnnotatedElement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Checks that no command destroys its own files. In a command line, {@code ~} stands for the test's folder. */
@EnabledOnOs({OS.LINUX, OS.MAC})
class FileCheckTest {
    private static final String HISTORY = "{\"op\":\"put\",\"key\":\"x\",\"value\":1,\"call\":1,\"return\":2}\n";

    @TempDir
    Path folder;

    @BeforeEach
    void createFiles() throws IOException {
        Path history = Files.writeString(folder.resolve("h"), HISTORY);
        Files.writeString(folder.resolve("other"), HISTORY);
        Files.writeString(folder.resolve("args"), "--model key-value");
        Files.writeString(folder.resolve("b.tmp"), "a token");
        Files.createLink(folder.resolve("hard"), history);
        Files.createSymbolicLink(folder.resolve("soft"), Path.of("h"));
        Files.createSymbolicLink(folder.resolve("dangling"), Path.of("new"));
        Files.createSymbolicLink(folder.resolve("here"), Path.of("."));
        Path node = Files.createDirectory(folder.resolve("node"));
        Files.writeString(node.resolve("wal-0000000000000001"), "a log");
        Files.writeString(node.resolve("conf.tmp"), "data = " + node);
        Files.createSymbolicLink(folder.resolve("log"), node.resolve("wal-0000000000000001"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            check ~/h --model key-value --html ~/h                     | --html ~/h would overwrite the input ~/h
            check ~/h --model key-value --svg ~/node/../h              | would overwrite the input
            check ~/h --model key-value --json ~/soft                  | would overwrite the input
            check ~/soft --model key-value --json ~/hard               | would overwrite the input
            check ~/other ~/h --model key-value --json ~/here/h        | would overwrite the input ~/h
            check ~/h --model list-append --html ~/h                   | would overwrite the input
            check ~/h @~/args --html ~/args                            | would overwrite the argument file
            check ~/h --model key-value --html ~/new --json ~/here/new | --html ~/new would overwrite --json
            check ~/h --model key-value --html ~/new --svg ~/dangling  | would overwrite --svg
            check ~/h --model key-value --html ~/log                   | into the data directory of a node
            check ~/h --model key-value --html ~/new/dir/x.html        | the folder ~/new/dir is missing
            check ~/h --model key-value --html ~/new/../x.html         | the folder ~/new/.. is missing
            check ~/h --model key-value --html ~/other/x.html          | other is not a folder
            check ~/h --model key-value --html ~/node                  | is a folder; name a file
            replay --plan ~/h --shrink --save-plan ~/h                 | would overwrite --plan
            replay --plan ~/h --trace ~/hard                           | would overwrite --plan
            replay swarm --seed 1 --beside ~/h --html ~/h              | would overwrite --beside
            replay swarm --seed 1 --trace ~/new --history ~/new        | would overwrite --history
            replay swarm --seed 1 --save-plan ~/p --history ~/new/h    | the folder ~/new is missing
            fuzz swarm --seeds 1 --results ~/new --hashes ~/new        | would overwrite --hashes
            fuzz swarm --seeds 1 --results ~/new/r --hashes ~/new      | is inside --hashes
            fuzz swarm --seeds 1 --results ~/h                         | is a file; name a folder
            fuzz swarm --seeds 1 --results ~/node                      | into the data directory of a node
            backup ~/node/backup --from 127.0.0.1:0                    | into the data directory of a node
            backup ~/b --token-file ~/b.tmp --from 127.0.0.1:0         | b.tmp would overwrite --token-file
            backup ~/new/b --from 127.0.0.1:0                          | the folder ~/new is missing
            restore ~/node --id 1 --cluster a:1 --data ~/here/node     | would overwrite the input
            restore ~/node --id 1 --cluster a:1 --data ~/node/new      | is inside the input
            restore . --id 1 --cluster a:1                             | --data ariadne-1 is inside the input
            node --config ~/node/conf.tmp --print-config               | which a node deletes
            bench sim --times 0 --against ~/new/figures                | the folder ~/new is missing
            corpus --seeds 0 --out ~/new/corpus.tsv                    | the folder ~/new is missing
            """)
    void command_is_rejected_before_it_writes(String line, String cause) throws IOException {
        Map<Path, String> before = contents();

        Console console = run(line);

        assertThat(console.err()).contains(expand(cause)).contains("; ").hasLineCount(1);
        assertThat(console.exitCode()).isEqualTo(2);
        assertThat(console.out()).isEmpty();
        assertThat(contents()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "check ~/h ~/hard --model key-value",
                "check ~/h --model key-value --html ~/other --json ~/dangling",
                "check ~/h --model key-value --html /dev/null --json /dev/null",
                "check ~/h --model key-value --html ~/h --help",
                "node --data ~ --config /dev/null --print-config",
                "fuzz swarm --seeds 1 --results ~/new/r --hashes ~/new/r/deep/hashes"
            })
    void harmless_overlap_is_accepted(String line) {
        Console console = run(line);

        assertThat(console.exitCode()).as(console.err()).isNotEqualTo(2);
        assertThat(console.out()).isNotEmpty();
        assertThat(folder.resolve("h")).hasContent(HISTORY);
    }

    @Test
    @Tag("live")
    @EnabledOnOs(OS.LINUX)
    void redirected_stream_counts_as_its_file() throws IOException, InterruptedException {
        File history = folder.resolve("h").toFile();

        assertThat(errorsOf(java("check - --model key-value --html ~/h").redirectInput(history)))
                .contains("would overwrite standard input");
        assertThat(errorsOf(java("convert ~/h --to edn").redirectOutput(Redirect.appendTo(history))))
                .contains("standard output is the same file as the input");
        assertThat(history).hasContent(HISTORY);
    }

    @Test
    void every_path_declares_its_use() {
        List<ArgSpec> paths = argumentsOf(Main.commandLine())
                .filter(argument -> List.of(argument.auxiliaryTypes()).contains(Path.class)
                        || List.of(argument.auxiliaryTypes()).contains(File.class)
                        || argument.paramLabel().matches("(?i).*(FILE|DIR|FOLDER|PATH|PLAN|OUT)>?"))
                .toList();

        assertThat(paths).hasSizeGreaterThan(40);
        assertThat(paths)
                .as("arguments without @FileUse")
                .filteredOn(argument -> ((AnnotatedElement) argument.userObject()).getAnnotation(FileUse.class) == null)
                .isEmpty();
    }

    @Test
    void path_without_a_declaration_counts_as_an_output() {
        CommandSpec command = CommandSpec.wrapWithoutInspection((Runnable) () -> {});
        Stream.of("--from", "--to")
                .forEach(name -> command.addOption(
                        OptionSpec.builder(name).type(Path.class).build()));
        StringWriter err = new StringWriter();

        int exitCode = CommandLines.configure(new CommandLine(command))
                .setErr(new PrintWriter(err))
                .execute("--from", expand("~/h"), "--to", expand("~/soft"));

        assertThat(exitCode).isEqualTo(2);
        assertThat(err.toString()).contains("would overwrite");
    }

    private static Stream<ArgSpec> argumentsOf(CommandLine command) {
        return Stream.concat(
                command.getCommandSpec().args().stream(),
                command.getSubcommands().values().stream().flatMap(FileCheckTest::argumentsOf));
    }

    private Console run(String line) {
        return Console.run(words(line).toArray(String[]::new));
    }

    private ProcessBuilder java(String line) {
        Stream<String> jvm = Stream.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName());
        return new ProcessBuilder(Stream.concat(jvm, words(line)).toList());
    }

    private static String errorsOf(ProcessBuilder builder) throws IOException, InterruptedException {
        Process process = builder.start();
        String errors = new String(process.getErrorStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(errors).isEqualTo(2);
        return errors;
    }

    private Stream<String> words(String line) {
        return Stream.of(line.split(" ")).map(this::expand);
    }

    private String expand(String text) {
        return text.replace("~", folder.toString());
    }

    private Map<Path, String> contents() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                contents.put(file, Files.isRegularFile(file) ? Files.readString(file) : "");
            }
        }
        return contents;
    }
}
